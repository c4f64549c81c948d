{{/* A Job's name is a hash of this text, so Secret names go through toYaml, which quotes only those such as 123 or no. */}}

{{/* The specification of all pods. Takes root, component, pod and main (the container's ports, probes and lifecycle). */}}
{{- define "service.pod" -}}
{{- $root := .root -}}
{{- $pod := .pod -}}
serviceAccountName: {{ include "service.account" . }}
automountServiceAccountToken: {{ not (empty (or $pod.rules $pod.clusterRules)) }}
enableServiceLinks: false
{{- with $root.Values.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- if eq ($pod.kind | default "Deployment") "Deployment" }}
# Of the five minutes that pods of a lost node are waited for by default, one is enough for a node to come back. Others are
# bound to their nodes, by volumes or by what they do there.
tolerations:
  {{- range list "not-ready" "unreachable" }}
  - { key: node.kubernetes.io/{{ . }}, operator: Exists, effect: NoExecute, tolerationSeconds: 60 }
  {{- end }}
{{- end }}
{{- if $pod.shareProcessNamespace }}
shareProcessNamespace: true
{{- end }}
{{- with $pod.host }}
{{- if .network }}
hostNetwork: true
# Otherwise the node's own resolver, which does not know the cluster's names.
dnsPolicy: ClusterFirstWithHostNet
{{- end }}
{{- if .pid }}
hostPID: true
{{- end }}
{{- if .ipc }}
hostIPC: true
{{- end }}
{{- end }}
{{- $privileges := $pod.privileges | default dict }}
{{- $user := hasKey $privileges "user" | ternary $privileges.user 42424 }}
{{- /* Each mount of a claim gives all its files to the pod's fsGroup, so pods that share one must agree on it. */}}
{{- $fsGroup := $user }}
{{- range $pod.volumes }}{{ if .claim }}{{ $fsGroup = 42424 }}{{ end }}{{ end }}
securityContext:
  runAsNonRoot: {{ ne (int $user) 0 }}
  runAsUser: {{ $user }}
  runAsGroup: {{ $user }}
  fsGroup: {{ $fsGroup }}
  fsGroupChangePolicy: OnRootMismatch
  {{- if and $pod.port (lt (int $pod.port) 1024) }}
  # Else root alone could listen there.
  sysctls: [{ name: net.ipv4.ip_unprivileged_port_start, value: {{ $pod.port | quote }} }]
  {{- end }}
  {{- if include "service.usesNode" $pod }}
  # Folders of the node are not relabelled, and SELinux denies them to the default container type.
  seLinuxOptions: { type: spc_t }
  {{- end }}
  seccompProfile:
    type: {{ empty $privileges.privileged | ternary "RuntimeDefault" "Unconfined" }}
{{- if or $pod.init $pod.beside }}
initContainers:
  {{- range $name, $container := $pod.init }}
  - name: {{ $name }}
    {{- $own := mergeOverwrite (deepCopy $pod) (pick $container "volumes") }}
    {{- include "service.container" (dict "root" $root "pod" $own "command" $container.command "image" $container.image "privileges" $container.privileges) | nindent 4 }}
  {{- end }}
  {{- range $name, $command := $pod.beside }}
  - name: {{ $name }}
    restartPolicy: Always
    {{- include "service.container" (dict "root" $root "pod" $pod "command" $command) | nindent 4 }}
  {{- end }}
{{- end }}
containers:
  - name: {{ .component }}
    {{- include "service.container" (dict "root" $root "pod" $pod "command" $pod.command) | nindent 4 }}
    {{- with .main }}
    {{- . | nindent 4 }}
    {{- end }}
  {{- if $pod.proxy }}
  - {{- include "service.proxy" . | nindent 4 }}
  {{- end }}
  {{- range $name, $sidecar := $pod.sidecars }}
  - name: {{ $name }}
    {{- include "service.container" (dict "root" $root "pod" $sidecar "command" $sidecar.command "privileges" $sidecar.privileges) | nindent 4 }}
    {{- with $sidecar.leave }}
    lifecycle:
      preStop:
        exec: { command: {{ toJson . }} }
    {{- end }}
  {{- end }}
volumes:
  - name: tmp
    emptyDir: {}
  {{- with ($pod.proxy | default dict).certificate }}
  - name: certificate
    secret: { secretName: {{ . }}, defaultMode: 0440 }
  {{- end }}
  {{- range $name, $volume := $pod.volumes }}
  {{- if not $volume.perPod }}
  - name: {{ $name }}
    {{- include "service.volume" (dict "root" $root "volume" $volume) | nindent 4 }}
  {{- end }}
  {{- end }}
  {{- range merge dict ($pod.init | default dict) ($pod.sidecars | default dict) }}
  {{- range $name, $volume := .volumes }}
  {{- if not (hasKey ($pod.volumes | default dict) $name) }}
  - name: {{ $name }}
    {{- include "service.volume" (dict "root" $root "volume" $volume) | nindent 4 }}
  {{- end }}
  {{- end }}
  {{- end }}
{{- end }}

{{/* Not empty if any container of the pod mounts a folder of its node. Takes the pod. */}}
{{- define "service.usesNode" -}}
{{- range concat (list .) (values (.init | default dict)) (values (.sidecars | default dict)) }}
{{- range .volumes }}{{ if .host }}true{{ end }}{{ end }}
{{- end }}
{{- end }}

{{/* Takes root, pod, command, and an image and privileges that are not the pod's. */}}
{{- define "service.container" -}}
image: {{ .image | default .pod.image | default .root.Values.image }}
imagePullPolicy: IfNotPresent
# What a container logged last is in the status of its pod, and so in the error of an update that waited for it.
terminationMessagePolicy: FallbackToLogsOnError
command: {{ toJson .command }}
{{- with .pod.env }}
env:
  {{- range . }}
  - name: {{ .name }}
    {{- if .secret }}
    valueFrom:
      secretKeyRef: { name: {{ toYaml .secret }}, key: {{ toYaml .key }} }
    {{- else if .field }}
    valueFrom:
      fieldRef: { fieldPath: {{ .field }} }
    {{- else }}
    value: {{ .value | quote }}
    {{- end }}
  {{- end }}
{{- end }}
volumeMounts:
  - name: tmp
    mountPath: /tmp
  {{- range $name, $volume := .pod.volumes }}
  - name: {{ $name }}
    mountPath: {{ $volume.path }}
    {{- if or $volume.files $volume.secret $volume.readOnly }}
    readOnly: true
    {{- end }}
    {{- with $volume.propagation }}
    mountPropagation: {{ . }}
    {{- end }}
  {{- end }}
resources: {{ toJson (.pod.resources | default .root.Values.defaultResources) }}
{{- $privileges := .privileges | default .pod.privileges | default dict }}
securityContext:
  {{- if hasKey (.privileges | default dict) "user" }}
  runAsNonRoot: {{ ne (int $privileges.user) 0 }}
  runAsUser: {{ $privileges.user }}
  {{- end }}
  {{- if $privileges.privileged }}
  privileged: true
  {{- else }}
  allowPrivilegeEscalation: false
  capabilities:
    drop: [ALL]
    {{- with $privileges.capabilities }}
    add: {{ toJson . }}
    {{- end }}
  {{- end }}
  readOnlyRootFilesystem: {{ not $privileges.writableRoot }}
{{- end }}

{{/* What each pod of a StatefulSet has of its own. Takes root and pod. */}}
{{- define "service.claimTemplates" -}}
{{- range $name, $volume := .pod.volumes }}
{{- with $volume.perPod }}
persistentVolumeClaimRetentionPolicy:
  whenDeleted: {{ eq .retain false | ternary "Delete" "Retain" }}
  whenScaled: {{ .fewer | default "Retain" }}
volumeClaimTemplates:
  - metadata: { name: {{ $name }} }
    spec:
      accessModes: [ReadWriteOnce]
      {{- with .storageClass }}
      storageClassName: {{ . | quote }}
      {{- end }}
      resources:
        requests: { storage: {{ .size }} }
{{- end }}
{{- end }}
{{- end }}

{{/* Takes root and volume. */}}
{{- define "service.volume" -}}
{{- $root := .root -}}
{{- with .volume -}}
{{- if .files -}}
projected:
  {{- if .executable }}
  defaultMode: 0555
  {{- end }}
  sources:
    {{- range .files }}
    - configMap:
        name: {{ include "service.configMap" (dict "root" $root "file" .) }}
    {{- end }}
{{- else if .secret -}}
secret:
  secretName: {{ toYaml .secret }}
  {{- if .optional }}
  optional: true
  {{- end }}
  {{- with .keys }}
  items:
    {{- range . }}
    - { key: {{ . | quote }}, path: {{ . | quote }} }
    {{- end }}
  {{- end }}
  # With the pods' fsGroup: readable by the service and no one else.
  defaultMode: 0440
{{- else if .host -}}
hostPath: { path: {{ .host }}, type: DirectoryOrCreate }
{{- else if .claim -}}
persistentVolumeClaim:
  claimName: {{ .of | default $root.Values.service }}-{{ .claim }}
{{- else -}}
emptyDir: {{ if or .memory .sizeLimit }}{ {{ if .memory }}medium: Memory, {{ end }}{{ with .sizeLimit }}sizeLimit: {{ . }} {{ end }}}{{ else }}{}{{ end }}
{{- end }}
{{- end }}
{{- end }}
