{{- range $name, $workload := .Values.workloads }}
{{- $context := dict "root" $ "component" $name "pod" $workload "main" (include "service.serving" $workload) }}
{{- $kind := $workload.kind | default "Deployment" }}
{{- if not (or $workload.port $workload.checks) }}{{ fail (printf "workload %q has neither a port nor checks, so its health is unknown" $name) }}{{ end }}
{{- if and (ne $kind "DaemonSet") (not $workload.replicas) }}{{ fail (printf "workload %q needs replicas unless it is a DaemonSet" $name) }}{{ end }}
---
apiVersion: apps/v1
kind: {{ $kind }}
metadata:
  name: {{ $.Values.service }}-{{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "service.labels" $context | nindent 4 }}
    {{- if $workload.stateful }}
    genestack.io/stateful: "true"
    {{- end }}
  annotations:
    config.kubernetes.io/depends-on: {{ include "service.dependsOn" $context }}
    {{- if eq ($workload.strategy | default "") "OnDelete" }}
    # Else an update would wait for pods that it does not replace.
    pulumi.com/skipAwait: "true"
    {{- end }}
spec:
  {{- if ne $kind "DaemonSet" }}
  # The autoscaler's where there is one.
  replicas: {{ if kindIs "map" $workload.replicas }}{{ $workload.replicas.min }}{{ else }}{{ $workload.replicas }}{{ end }}
  {{- end }}
  revisionHistoryLimit: 3
  {{- with $workload.minReadySeconds }}
  minReadySeconds: {{ . }}
  {{- end }}
  {{- if eq $kind "Deployment" }}
  progressDeadlineSeconds: 900
  {{- end }}
  {{- if eq $kind "StatefulSet" }}
  serviceName: {{ $.Values.service }}-{{ $name }}
  # The pods need each other's names, not each other's start.
  podManagementPolicy: Parallel
  {{- include "service.claimTemplates" $context | nindent 2 }}
  {{- end }}
  {{ eq $kind "Deployment" | ternary "strategy" "updateStrategy" }}:
    {{- include "service.strategy" $workload | nindent 4 }}
  selector:
    matchLabels: {{- include "service.selector" $context | nindent 6 }}
  template:
    metadata:
      labels: {{- include "service.labels" $context | nindent 8 }}
      {{- with $workload.restore }}
      annotations:
        genestack.io/restore: {{ quote . }}
      {{- end }}
    spec:
      terminationGracePeriodSeconds: {{ $workload.gracePeriod | default 60 }}
      {{- include "service.nodes" $context | trim | nindent 6 }}
      {{- include "service.pod" $context | nindent 6 }}
{{- end }}
