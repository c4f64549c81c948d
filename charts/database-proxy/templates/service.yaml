apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "proxy.labels" . | nindent 4 }}
  annotations:
    # Its pods are waited for by themselves.
    pulumi.com/skipAwait: "true"
spec:
  # A pod and the proxy of its node are lost together, if at all.
  internalTrafficPolicy: Local
  selector: {{- include "proxy.selector" . | nindent 4 }}
  ports:
    - name: mariadb
      port: {{ .Values.port }}
      targetPort: mariadb
    {{- if .Values.secondary }}
    - name: readers
      port: {{ .Values.readerPort }}
      targetPort: readers
    {{- end }}
{{- range .Values.servers }}
---
# An address that a server keeps, ready or not: the proxies look for themselves how it is.
apiVersion: v1
kind: Service
metadata:
  name: {{ . }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "proxy.labels" $ | nindent 4 }}
  annotations:
    # Its pod may come later.
    pulumi.com/skipAwait: "true"
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ . }}
  ports:
    - name: mariadb
      port: {{ $.Values.port }}
    - name: check
      port: {{ $.Values.check.port }}
{{- end }}
