{{- range $name, $job := .Values.cronJobs }}
{{- $context := dict "root" $ "component" $name "pod" $job }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $.Values.service }}-{{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "service.labels" $context | nindent 4 }}
  annotations:
    config.kubernetes.io/depends-on: {{ include "service.dependsOn" $context }}
spec:
  schedule: {{ $job.schedule | quote }}
  {{- if $job.suspend }}
  suspend: true
  {{- end }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 3
      {{- include "service.notEvicted" $ | nindent 6 }}
      template:
        metadata:
          labels: {{- include "service.labels" $context | nindent 12 }}
        spec:
          restartPolicy: Never
          {{- include "service.pod" $context | nindent 10 }}
{{- end }}
