{{/* A proxy on each node: for host-network clients, and for TLS, which clients of OpenStack 2024.1 do not use with memcached. */}}
{{- define "memcached.proxyConfiguration" -}}
global
  maxconn {{ .Values.connections }}
  nbthread 2
  log stdout format raw daemon notice

defaults
  mode tcp
  log global
  timeout check 2s
  timeout connect 2s
  timeout client 1h
  timeout server 1h
  # A client goes on without a server that is away, as soon as it is told.
  retries 0
  default-server inter 2s fall 2 rise 1 on-marked-down shutdown-sessions tcp-ut 6s{{ if .Values.tls.trust }} ssl verify required ca-file /etc/trust/ca.crt{{ end }}
{{- range $number := until (int .Values.replicas) }}
{{- $server := printf "%s-%d" $.Release.Name $number }}

listen {{ $server }}
  bind :{{ add 11211 $number }}
  server {{ $server }} "${ {{- $server | upper | replace "-" "_" -}} _SERVICE_HOST}:11211" check{{ if $.Values.tls.trust }} verifyhost {{ $.Release.Name }}.{{ $.Release.Namespace }}.svc{{ end }}
{{- end }}
{{ end }}
{{- $image := .Values.tls.proxyImage | default .Values.proxyImage }}
{{- if $image }}
{{- $proxy := printf "%s-proxy" .Release.Name }}
{{- $services := list }}
{{- range $number := until (int .Values.replicas) }}
{{- $server := printf "%s-%d" $.Release.Name $number }}
{{- $services = append $services (printf "/namespaces/%s/Service/%s" $.Release.Namespace $server) }}
---
# An address that a server keeps.
apiVersion: v1
kind: Service
metadata:
  name: {{ $server }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "memcached.labels" $ | nindent 4 }}
  annotations:
    # Its pod may come later.
    pulumi.com/skipAwait: "true"
spec:
  selector:
    statefulset.kubernetes.io/pod-name: {{ $server }}
  ports:
    - name: memcached
      port: 11211
      targetPort: memcached
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $proxy }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "memcached.proxyLabels" . | nindent 4 }}
  annotations:
    # Its pods are waited for by themselves.
    pulumi.com/skipAwait: "true"
spec:
  # Plain text stays on its node, and a node may always connect to its own pods.
  internalTrafficPolicy: Local
  selector: {{- include "memcached.proxySelector" . | nindent 4 }}
  ports:
    {{- range $number := until (int .Values.replicas) }}
    - { name: {{ $.Release.Name }}-{{ $number }}, port: {{ add 11211 $number }} }
    {{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $proxy }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "memcached.proxyLabels" . | nindent 4 }}
data:
  haproxy.cfg: | {{- include "memcached.proxyConfiguration" . | nindent 4 }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $proxy }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "memcached.proxyLabels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "memcached.proxySelector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            {{- /* An empty list would admit every source, and patches append to this one. */}}
            {{- if .Values.restricted }}
            matchLabels: {{- include "memcached.proxySelector" . | nindent 14 }}
            {{- else }} {}
            {{- end }}
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "memcached.selector" . | nindent 14 }}
      ports:
        - port: 11211
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $proxy }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "memcached.proxyLabels" . | nindent 4 }}
  annotations:
    config.kubernetes.io/depends-on: {{ join "," $services }}
spec:
  selector:
    matchLabels: {{- include "memcached.proxySelector" . | nindent 6 }}
  updateStrategy:
    # The next one of a node serves before the last one stops.
    rollingUpdate: { maxSurge: 10%, maxUnavailable: 0 }
  template:
    metadata:
      labels: {{- include "memcached.proxyLabels" . | nindent 8 }}
      annotations:
        checksum/configuration: {{ include "memcached.proxyConfiguration" . | sha256sum }}
    spec:
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      automountServiceAccountToken: false
      # The addresses of the servers.
      enableServiceLinks: true
      terminationGracePeriodSeconds: 10
      securityContext:
        runAsNonRoot: true
        runAsUser: 99
        runAsGroup: 99
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: haproxy
          image: {{ $image }}
          imagePullPolicy: IfNotPresent
          command: [haproxy, -db, -f, /etc/memcached-proxy/haproxy.cfg]
          ports:
            - { name: memcached, containerPort: 11211 }
          startupProbe:
            tcpSocket: { port: memcached }
            periodSeconds: 1
            failureThreshold: 30
          readinessProbe:
            tcpSocket: { port: memcached }
            periodSeconds: 10
          livenessProbe:
            tcpSocket: { port: memcached }
            periodSeconds: 20
            timeoutSeconds: 5
          resources:
            requests: { cpu: 10m, memory: 32Mi }
            limits:
              # Of each session two buffers of 16 KiB, and what TLS keeps.
              memory: {{ add (div (mul .Values.connections 64) 1024) 64 }}Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: configuration, mountPath: /etc/memcached-proxy, readOnly: true }
            {{- if .Values.tls.trust }}
            - { name: trust, mountPath: /etc/trust, readOnly: true }
            {{- end }}
      volumes:
        - name: configuration
          configMap: { name: {{ $proxy }} }
        {{- with .Values.tls.trust }}
        - name: trust
          secret: { secretName: {{ . }}, items: [{ key: ca.crt, path: ca.crt }] }
        {{- end }}
{{- end }}
