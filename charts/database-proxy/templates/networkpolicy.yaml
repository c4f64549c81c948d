apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "proxy.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "proxy.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: {{ .Values.port }}
        {{- if .Values.secondary }}
        - port: {{ .Values.readerPort }}
        {{- end }}
  egress:
    - to:
        - podSelector: {}
      ports:
        - port: {{ .Values.port }}
        - port: {{ .Values.check.port }}
