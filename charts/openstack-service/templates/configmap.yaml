{{- $kept := list }}
{{- range .Values.workloads }}
{{- if eq (.strategy | default "") "OnDelete" }}
{{- range .volumes }}{{ $kept = concat $kept (.files | default list) }}{{ end }}
{{- end }}
{{- end }}
{{- range $file, $content := .Values.files }}
{{- $context := dict "root" $ "file" $file }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "service.configMap" $context }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "service.labels" (dict "root" $ "component" "configuration") | nindent 4 }}
  annotations:
    genestack.io/stable-name: {{ include "service.fileName" $context }}
    {{- if has $file $kept }}
    # An update leaves the old pods, which could not start again after a reboot without their files.
    helm.sh/resource-policy: keep
    {{- end }}
immutable: true
data: {{ kindIs "map" $content | ternary $content (dict $file $content) | toJson }}
{{- end }}
