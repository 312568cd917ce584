{{- $name := include "gregor.name" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "gregor.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}-nodes
  # No node is ready before a majority of the controllers runs. An update still takes one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "gregor.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "gregor.selector" . | nindent 8 }}
      annotations:
        checksum/config: {{ include "gregor.properties" (dict "root" . "id" 0) | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      securityContext: {{ toJson .Values.podSecurityContext }}
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      topologySpreadConstraints: {{ toJson .Values.topologySpreadConstraints }}
      affinity:
        {{- with .Values.affinity }}
        {{- toYaml . | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "gregor.selector" . | nindent 20 }}
        {{- end }}
      containers:
        - name: gregor
          image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion | toString) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: GREGOR_CONFIG_FILE
              value: /mnt/shared/config/$(POD_NAME).properties
            - name: CLUSTER_ID
              value: {{ include "gregor.clusterId" . | quote }}
            - name: GREGOR_HEAP_OPTS
              value: {{ quote .Values.heapOptions }}
            - name: GREGOR_LOG_FORMAT
              value: {{ .Values.logFormat }}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          envFrom: {{ toJson .Values.envFrom }}
          ports:
            - {name: client, containerPort: 9092}
            - {name: controller, containerPort: 9093}
            - {name: replication, containerPort: 9094}
            - {name: http, containerPort: 9404}
            {{- range .Values.extraPorts }}
            - {name: {{ quote .name }}, containerPort: {{ .port }}}
            {{- end }}
          # /livez answers while the logs are recovered, so the length of a recovery needs no allowance.
          startupProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /livez, port: http}
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              exec:
                command: [gregor, drain, --delay, "5", --no-stop]
          resources: {{ toJson .Values.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: home, mountPath: /var/lib/gregor}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /mnt/shared/config, readOnly: true}
            {{- if .Values.secretName }}
            - {name: secrets, mountPath: /etc/kafka/secrets, readOnly: true}
            {{- end }}
            {{- if .Values.plugins }}
            - {name: plugins, mountPath: /mnt/shared/plugins, readOnly: true}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: config
          configMap: {name: {{ $name }}}
        {{- with .Values.secretName }}
        - name: secrets
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
        {{- with .Values.plugins }}
        - name: plugins
          {{- toYaml . | nindent 10 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: home
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ quote .Values.storage.size }}
