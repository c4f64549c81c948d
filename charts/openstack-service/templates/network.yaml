{{- /* Ports are numbers: Kube-OVN resolves a port name to one number per namespace. */ -}}
{{- $listening := dict }}
{{- $references := list }}
{{- range $name, $workload := .Values.workloads }}
{{- if or $workload.port $workload.peerPort }}
{{- $_ := set $listening $name $workload }}
{{- $references = append $references (printf "networking.k8s.io/namespaces/%s/NetworkPolicy/%s-%s" $.Release.Namespace $.Values.service $name) }}
{{- end }}
{{- end }}
# Denies all ingress. Each workload's own policy opens its port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Values.service }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "service.all" . | nindent 4 }}
    app.kubernetes.io/part-of: genestack
    app.kubernetes.io/managed-by: pulumi
  {{- with $references }}
  annotations:
    # An update must open the ports before this policy closes them.
    config.kubernetes.io/depends-on: {{ join "," . }}
  {{- end }}
spec:
  podSelector:
    matchLabels: {{- include "service.all" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  # For patches that append a rule.
  ingress: []
  egress:
    - ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }
    {{- range .Values.egress }}
    - ports: [{ port: {{ .port }}, {{ with .endPort }}endPort: {{ . }}, {{ end }}protocol: TCP }]
      {{- with .namespace }}
      to:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: {{ . | quote }} }
      {{- end }}
      {{- with .blocks }}
      to:
        {{- range . }}
        - ipBlock: {{ toJson . }}
        {{- end }}
      {{- end }}
    {{- end }}
{{- range $name, $workload := $listening }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $.Values.service }}-{{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "service.labels" (dict "root" $ "component" $name) | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "service.selector" (dict "root" $ "component" $name) | nindent 6 }}
  policyTypes: [Ingress]
  # For patches that append a rule to every policy of the service.
  egress: []
  ingress:
    {{- with $workload.port }}
    # Without `clients` from any source, host-network pods and the gateway included.
    - ports:
        - { port: {{ . }}, protocol: TCP }
        {{- if $workload.datagrams }}
        - { port: {{ . }}, protocol: UDP }
        {{- end }}
      {{- with $workload.clients }}
      from:
        {{- range prepend . $.Values.service }}
        - podSelector:
            matchLabels: { app.kubernetes.io/name: {{ . }} }
        {{- end }}
      {{- end }}
    {{- end }}
    {{- with $workload.peerPort }}
    - ports: [{ port: {{ . }}, protocol: TCP }]
      from:
        - podSelector:
            matchLabels: {{- include "service.selector" (dict "root" $ "component" $name) | nindent 14 }}
    {{- end }}
{{- end }}
