{{/* What only the long-running container has. Takes the workload. */}}
{{- define "service.serving" -}}
{{- if .port -}}
ports:
  - name: {{ include "service.programPort" . }}
    containerPort: {{ (.proxy | default dict).port | default .port }}
  {{- if .datagrams }}
  - name: {{ include "service.port" . }}-udp
    containerPort: {{ .port }}
    protocol: UDP
  {{- end }}
{{ end -}}
{{- if or .port .checks -}}
startupProbe:
  {{- include "service.check" . | nindent 2 }}
  {{- if .port }}
  # Ten minutes: after a reboot, all pods of a node compete for CPU, and a restart would discard a slow API's progress.
  periodSeconds: {{ empty .checks | ternary 2 5 }}
  failureThreshold: {{ empty .checks | ternary 300 120 }}
  {{- else }}
  # Five minutes, because a worker can hang at its first connection. Frequent exec probes would slow the starting pods.
  periodSeconds: 10
  failureThreshold: 30
  {{- end }}
  timeoutSeconds: 5
readinessProbe:
  {{- include "service.check" . | nindent 2 }}
  # Nobody sends requests to a pod without a port, and a command takes a tenth of a second of a processor.
  periodSeconds: {{ empty .port | ternary 30 10 }}
  timeoutSeconds: 10
  failureThreshold: {{ empty .port | ternary 2 3 }}
{{- with .alive | default (.checks | default dict).alive }}
livenessProbe:
  exec: { command: {{ toJson . }} }
  periodSeconds: 60
  timeoutSeconds: 20
  failureThreshold: 3
{{- else }}
# Accepted connections only: under load every worker may be busy for longer than a probe waits, and a restart would make
# it worse. A worker that hangs is uwsgi's to replace.
livenessProbe:
  tcpSocket: { port: {{ include "service.programPort" . }} }
  periodSeconds: 20
  timeoutSeconds: 10
  failureThreshold: 3
{{- end }}
{{- end }}
{{- if or .port .leave }}
lifecycle:
  preStop:
    # Until the endpoint is gone from every node and gateway, new requests still come.
    {{- if .leave }}
    exec: { command: {{ toJson .leave }} }
    {{- else }}
    sleep: { seconds: 5 }
    {{- end }}
{{- end }}
{{- end }}

{{/* Name of the port: whether it is for everyone is told by it. Takes the workload. */}}
{{- define "service.port" -}}
{{ empty .clients | ternary "api" "server" }}
{{- end }}

{{/* Name of the port that the program itself listens on. Takes the workload. */}}
{{- define "service.programPort" -}}
{{ if .proxy }}program{{ else }}{{ include "service.port" . }}{{ end }}
{{- end }}

{{/* The container in which requests wait. Takes root and pod. */}}
{{- define "service.proxy" -}}
name: proxy
image: {{ required "proxyImage is needed by workloads with a proxy" .root.Values.proxyImage }}
imagePullPolicy: IfNotPresent
command: {{ empty .pod.proxy.certificate | ternary "[haproxy, -db, -f, /programs/proxy.cfg]" "[sh, /programs/proxy.sh]" }}
env:
  - { name: PORT, value: {{ .pod.port | quote }} }
  - { name: PROGRAM_PORT, value: {{ .pod.proxy.port | quote }} }
  - { name: REQUESTS, value: {{ .pod.proxy.requests | quote }} }
  {{- if .pod.proxy.reserve }}
  - { name: RESERVE, value: "true" }
  {{- end }}
  {{- if .pod.nodePort }}
  - { name: DIRECT, value: "true" }
  {{- end }}
  {{- if .pod.proxy.certificate }}
  - { name: TLS, value: "ssl crt /etc/certificate/tls.crt" }
  {{- end }}
  {{- with .pod.proxy.uploads }}
  - { name: UPLOADS, value: {{ .condition | quote }} }
  - { name: UPLOAD_REQUESTS, value: {{ .requests | quote }} }
  {{- end }}
ports:
  - name: {{ include "service.port" .pod }}
    containerPort: {{ .pod.port }}
readinessProbe:
  tcpSocket: { port: {{ include "service.port" .pod }} }
lifecycle:
  preStop:
    exec:
      # SIGUSR1 is haproxy's soft stop: https://docs.haproxy.org/3.0/management.html#4
      # It also closes the sockets that a request passes once its body is complete, so it must wait for the clients.
      command: [sh, -c, "sh /programs/no-clients.sh {{ .pod.port }}; kill -USR1 1; while kill -0 1; do sleep 1; done"]
volumeMounts:
  - { name: tmp, mountPath: /tmp }
  - { name: programs, mountPath: /programs, readOnly: true }
  {{- if .pod.proxy.certificate }}
  - { name: certificate, mountPath: /etc/certificate, readOnly: true }
  {{- end }}
resources:
  requests: { cpu: 5m, memory: 16Mi }
  limits: { memory: 256Mi }
securityContext:
  allowPrivilegeEscalation: false
  capabilities:
    drop: [ALL]
  readOnlyRootFilesystem: true
{{- end }}

{{- define "service.check" -}}
{{- if .checks -}}
exec: { command: {{ toJson .checks.ready }} }
{{- else if .health -}}
httpGet:
  path: {{ .health }}
  port: {{ include "service.programPort" . }}
  {{- with .healthHost }}
  httpHeaders: [{ name: Host, value: {{ . | quote }} }]
  {{- end }}
{{- else -}}
tcpSocket: { port: {{ include "service.programPort" . }} }
{{- end }}
{{- end }}

{{/* How pods are replaced. Takes the workload. */}}
{{- define "service.strategy" -}}
{{- $strategy := .strategy | default "RollingUpdate" -}}
type: {{ $strategy }}
{{- if eq $strategy "RollingUpdate" }}
{{- if eq (.kind | default "Deployment") "Deployment" }}
rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
{{- else if eq .kind "DaemonSet" }}
rollingUpdate: { maxSurge: 0, maxUnavailable: {{ .maxUnavailable | default "10%" }} }
{{- end }}
{{- end }}
{{- end }}

{{/* Components whose pods share volumes of one node with these, themselves too; else "". Takes root and pod. */}}
{{- define "service.together" -}}
{{- $claims := list }}
{{- range .pod.volumes }}
{{- if and .claim (eq (dig (.claim | default "") "accessMode" "" ($.root.Values.claims | default dict)) "ReadWriteOnce") }}
{{- $claims = append $claims .claim }}
{{- end }}
{{- end }}
{{- $components := list }}
{{- range $component, $workload := .root.Values.workloads }}
{{- range $workload.volumes }}
{{- if has .claim $claims }}
{{- $components = append $components $component }}
{{- end }}
{{- end }}
{{- end }}
{{- $components | uniq | join ", " }}
{{- end }}

{{/* Which nodes the pods run on. Takes root, component and pod. */}}
{{- define "service.nodes" -}}
{{- $nodes := .pod.nodes | default dict }}
{{- with $nodes.labels }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- $together := include "service.together" . }}
{{- if or $nodes.anyOf $nodes.without $nodes.onePerNode $together }}
affinity:
  {{- if $nodes.onePerNode }}
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {{- include "service.selector" . | nindent 12 }}
  {{- end }}
  {{- if or $nodes.anyOf $nodes.without }}
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
        {{- range $nodes.anyOf | default (list dict) }}
        - matchExpressions:
            {{- range $key, $value := . }}
            - { key: {{ $key | quote }}, operator: In, values: [{{ $value | quote }}] }
            {{- end }}
            {{- range $nodes.without }}
            {{- range $key, $value := . }}
            - { key: {{ $key | quote }}, operator: NotIn, values: [{{ $value | quote }}] }
            {{- end }}
            {{- end }}
        {{- end }}
  {{- end }}
  {{- with $together }}
  podAffinity:
    # Where the volume is, which one node at a time can use.
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: { app.kubernetes.io/name: {{ $.root.Values.service }} }
          matchExpressions:
            - { key: app.kubernetes.io/component, operator: In, values: [{{ . }}] }
  {{- end }}
{{- end }}
{{- if ne (.pod.kind | default "Deployment") "DaemonSet" }}
{{- include "service.spread" . | trim | nindent 0 }}
{{- end }}
{{- end }}

{{/* No two of a workload's pods on one node while another has none. Takes root, component and pod. */}}
{{- define "service.spread" -}}
{{- $rolls := eq (.pod.kind | default "Deployment") "Deployment" -}}
topologySpreadConstraints:
  {{- range $key, $unsatisfiable := dict "kubernetes.io/hostname" (include "service.together" . | empty | ternary "DoNotSchedule" "ScheduleAnyway") "topology.kubernetes.io/zone" "ScheduleAnyway" }}
  - maxSkew: 1
    topologyKey: {{ $key }}
    whenUnsatisfiable: {{ $unsatisfiable }}
    # A node that is drained or lost takes no pods, and must not be waited for.
    nodeTaintsPolicy: Honor
    labelSelector:
      matchLabels: {{- include "service.selector" $ | nindent 8 }}
    {{- if $rolls }}
    # Else new pods would make room for old ones, which are about to go.
    matchLabelKeys: [pod-template-hash]
    {{- end }}
  {{- end }}
{{- end }}
