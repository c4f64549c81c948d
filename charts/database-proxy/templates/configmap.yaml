apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "proxy.labels" . | nindent 4 }}
data:
  haproxy.cfg: | {{- include "proxy.configuration" . | nindent 4 }}
  idle.lua: | {{- .Files.Get "idle.lua" | nindent 4 }}
