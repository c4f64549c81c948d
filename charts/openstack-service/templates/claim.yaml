{{- range $name, $claim := .Values.claims }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $.Values.service }}-{{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "service.labels" (dict "root" $ "component" $name) | nindent 4 }}
  annotations:
    # Who waited for a claim of the stack before would wait for the time when it was not bound yet.
    pulumi.com/skipAwait: "true"
    {{- if ne $claim.retain false }}
    helm.sh/resource-policy: keep
    {{- end }}
spec:
  accessModes: [{{ $claim.accessMode }}]
  {{- with $claim.storageClass }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources:
    requests: { storage: {{ $claim.size }} }
{{- end }}
