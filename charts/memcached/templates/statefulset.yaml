apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "memcached.labels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}
  replicas: {{ .Values.replicas }}
  podManagementPolicy: Parallel
  # Clients retry a restarted pod after this time (components/service/shared-config.ts).
  minReadySeconds: 30
  selector:
    matchLabels: {{- include "memcached.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "memcached.labels" . | nindent 8 }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      securityContext:
        runAsNonRoot: true
        runAsUser: 11211
        runAsGroup: 11211
        {{- if .Values.tls.certificate }}
        fsGroup: 11211
        {{- end }}
        seccompProfile:
          type: RuntimeDefault
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      topologySpreadConstraints:
        {{- range $key, $unsatisfiable := dict "kubernetes.io/hostname" "DoNotSchedule" "topology.kubernetes.io/zone" "ScheduleAnyway" }}
        - maxSkew: 1
          topologyKey: {{ $key }}
          whenUnsatisfiable: {{ $unsatisfiable }}
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {{- include "memcached.selector" $ | nindent 14 }}
        {{- end }}
      containers:
        - name: memcached
          image: {{ .Values.image }}
          imagePullPolicy: IfNotPresent
          {{- if .Values.passwordSecret }}
          command:
            - sh
            - -ec
            - echo "client:$PASSWORD" >/run/memcached/users; exec memcached --auth-file=/run/memcached/users "$@"
            - memcached
          env:
            - name: PASSWORD
              valueFrom: { secretKeyRef: { name: {{ .Values.passwordSecret }}, key: password } }
          {{- else }}
          command: [memcached]
          {{- end }}
          args:
            - --memory-limit={{ .Values.memory }}
            - --conn-limit={{ .Values.connections }}
            - --port=11211
            - --udp-port=0
            {{- if .Values.tls.certificate }}
            # It reads them when it starts.
            - --enable-ssl
            - --extended=ssl_chain_cert=/etc/certificate/tls.crt,ssl_key=/etc/certificate/tls.key
            {{- end }}
          ports:
            - name: memcached
              containerPort: 11211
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
            requests:
              cpu: {{ .Values.cpu }}
              memory: {{ .Values.memory }}Mi
            limits:
              # Items, their hash table, and the buffers of the connections.
              memory: {{ add (div (mul .Values.memory 5) 4) 64 }}Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          {{- if or .Values.tls.certificate .Values.passwordSecret }}
          volumeMounts:
            {{- if .Values.tls.certificate }}
            - { name: certificate, mountPath: /etc/certificate, readOnly: true }
            {{- end }}
            {{- if .Values.passwordSecret }}
            - { name: users, mountPath: /run/memcached }
            {{- end }}
      volumes:
        {{- with .Values.tls.certificate }}
        - name: certificate
          secret: { secretName: {{ . }}, defaultMode: 0440 }
        {{- end }}
        {{- if .Values.passwordSecret }}
        - name: users
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        {{- end }}
          {{- end }}
