{{- range $name, $job := .Values.jobs }}
{{- $context := dict "root" $ "component" $name "pod" $job }}
{{- $spec := include "service.job" $context }}
---
apiVersion: batch/v1
kind: Job
metadata:
  # Image, command and configuration are in the hash: what a finished Job did is never edited, a change is a new Job.
  # No ttlSecondsAfterFinished: a Job that vanishes would be made again by the next update.
  name: {{ $.Values.service }}-{{ $name }}-{{ sha256sum $spec | trunc 12 }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "service.labels" $context | nindent 4 }}
  annotations:
    genestack.io/stable-name: {{ $.Values.service }}-{{ $name }}
    config.kubernetes.io/depends-on: {{ include "service.dependsOn" $context }}
spec:
  {{- $spec | nindent 2 }}
{{- end }}
{{- with .Values.jobs }}
---
# A node that is to be drained waits until the Jobs on it have ended.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $.Values.service }}-jobs
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "service.labels" (dict "root" $ "component" "jobs") | nindent 4 }}
spec:
  # As many pods as there are Jobs, so none may go. Not maxUnavailable, which Kubernetes evaluates for workloads with a
  # scale only.
  minAvailable: {{ len . }}
  selector:
    matchLabels: {{- include "service.all" $ | nindent 6 }}
    matchExpressions:
      - { key: app.kubernetes.io/component, operator: In, values: {{ keys . | sortAlpha | toJson }} }
{{- end }}

{{/*
What a Job does to a database must not be cut off in the middle, nor done twice at the same time: its pods have time to end,
and the next one waits for that, if need be until a lost node is back. A drained node is no failure of the program.
*/}}
{{- define "service.job" -}}
backoffLimit: 6
{{ include "service.notEvicted" . }}
template:
  metadata:
    labels: {{- include "service.labels" . | nindent 6 }}
  spec:
    restartPolicy: Never
    terminationGracePeriodSeconds: 300
    {{- with include "service.together" . }}
    affinity:
      podAffinity:
        # Where its ReadWriteOnce volume is attached. Not required, because a first update has no such pod yet.
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: {{ $.root.Values.service }} }
                matchExpressions:
                  - { key: app.kubernetes.io/component, operator: In, values: [{{ . }}] }
    {{- end }}
    {{- include "service.pod" . | nindent 4 }}
{{- end }}

{{- define "service.notEvicted" -}}
podFailurePolicy:
  rules:
    - action: Ignore
      onPodConditions:
        - type: DisruptionTarget
          status: "True"
{{- end }}
