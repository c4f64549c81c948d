# Without a password, who reaches memcached reads everything. Only pods of its own namespace may, and it calls no one.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "memcached.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "memcached.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            {{- if or .Values.tls.certificate .Values.restricted }}
            matchLabels: {{- include "memcached.proxySelector" . | nindent 14 }}
            {{- else }} {}
            {{- end }}
      ports:
        - port: 11211
