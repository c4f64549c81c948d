{{- range $name, $workload := .Values.workloads }}
{{- if $workload.port }}
{{- $context := dict "root" $ "component" $name "workload" $workload }}
{{- $services := list dict }}
{{- if $workload.ownAddresses }}
{{- range $number := until (int $workload.replicas) }}
  {{- $services = append $services (dict "pod" (printf "%s-%s-%d" $.Values.service $name $number)) }}
{{- end }}
{{- end }}
{{- if $workload.public }}
  {{- $services = append $services (dict "public" (printf "%s-%s-public" $.Values.service $name)) }}
{{- end }}
{{- range $service := $services }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $service.pod | default $service.public | default (printf "%s-%s" $.Values.service $name) }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "service.labels" $context | nindent 4 }}
  annotations:
    # Its pods are waited for by themselves.
    pulumi.com/skipAwait: "true"
spec:
  {{- if $service.public }}
  type: LoadBalancer
  {{- else if and $workload.ownAddresses (not $service.pod) }}
  # Names of the pods, by which they find each other before any of them is ready.
  clusterIP: None
  publishNotReadyAddresses: true
  {{- else }}
  type: {{ if $workload.nodePort }}NodePort{{ else }}ClusterIP{{ end }}
  {{- end }}
  selector: {{- include "service.selector" $context | nindent 4 }}
    {{- with $service.pod }}
    statefulset.kubernetes.io/pod-name: {{ . }}
    {{- end }}
  ports:
    - name: {{ include "service.port" $workload }}
      port: {{ $workload.port }}
      targetPort: {{ include "service.port" $workload }}
      protocol: TCP
      {{- with $workload.nodePort }}
      nodePort: {{ . }}
      {{- end }}
    {{- if $workload.datagrams }}
    - name: {{ include "service.port" $workload }}-udp
      port: {{ $workload.port }}
      targetPort: {{ include "service.port" $workload }}-udp
      protocol: UDP
    {{- end }}
{{- end }}
{{- with $workload.route }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $.Values.service }}-{{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "service.labels" $context | nindent 4 }}
spec:
  parentRefs:
    - name: {{ .gateway.name | quote }}
      namespace: {{ .gateway.namespace | quote }}
      {{- with .gateway.listener }}
      sectionName: {{ . | quote }}
      {{- end }}
  hostnames: [{{ .host }}]
  rules:
    - backendRefs:
        - { name: {{ $.Values.service }}-{{ $name }}, port: {{ $workload.port }} }
      # Uploads, consoles and slow calls take as long as they take.
      timeouts: { request: 0s }
{{- with .trust }}
{{- $service := printf "%s-%s" $.Values.service $name }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata:
  name: {{ $service }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "service.labels" $context | nindent 4 }}
spec:
  targetRefs: [{ group: "", kind: Service, name: {{ $service }} }]
  validation:
    caCertificateRefs: [{ group: "", kind: Secret, name: {{ . }} }]
    hostname: {{ $service }}.{{ $.Release.Namespace }}.svc
{{- end }}
{{- end }}
{{- end }}
{{- end }}
