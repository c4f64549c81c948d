apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "proxy.labels" . | nindent 4 }}
  annotations:
    config.kubernetes.io/depends-on: {{ include "proxy.services" . }}
spec:
  selector:
    matchLabels: {{- include "proxy.selector" . | nindent 6 }}
  updateStrategy:
    # The next one of a node serves before the last one stops.
    rollingUpdate: { maxSurge: 10%, maxUnavailable: 0 }
  template:
    metadata:
      labels: {{- include "proxy.labels" . | nindent 8 }}
      annotations:
        checksum/configuration: {{ print (include "proxy.configuration" .) (.Files.Get "idle.lua") | sha256sum }}
    spec:
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      automountServiceAccountToken: false
      # The addresses of the servers.
      enableServiceLinks: true
      # More than hard-stop-after, and the time that endpoints take to go.
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 99
        runAsGroup: 99
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: haproxy
          image: {{ .Values.image }}
          imagePullPolicy: IfNotPresent
          command: [haproxy, -db, -f, /etc/database-proxy/haproxy.cfg]
          ports:
            - name: mariadb
              containerPort: {{ .Values.port }}
            {{- if .Values.secondary }}
            - name: readers
              containerPort: {{ .Values.readerPort }}
            {{- end }}
          lifecycle:
            preStop:
              exec:
                # SIGUSR1 is haproxy's soft stop: https://docs.haproxy.org/3.0/management.html#4
                command: [sh, -c, "sleep 5; kill -USR1 1; while kill -0 1; do sleep 1; done"]
          startupProbe:
            tcpSocket: { port: mariadb }
            periodSeconds: 1
            failureThreshold: 30
          readinessProbe:
            tcpSocket: { port: mariadb }
            periodSeconds: 10
          livenessProbe:
            tcpSocket: { port: mariadb }
            periodSeconds: 20
            timeoutSeconds: 5
          resources:
            # Every query passes through it, and on a busy node its wait for a CPU depends on this request.
            requests: { cpu: 100m, memory: 32Mi }
            limits:
              # Two buffers of 16 KiB for each session.
              memory: {{ add (div (mul .Values.connections 32) 1024) 64 }}Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: configuration
              mountPath: /etc/database-proxy
              readOnly: true
      volumes:
        - name: configuration
          configMap: { name: {{ .Release.Name }} }
