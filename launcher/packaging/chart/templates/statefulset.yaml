{{- $name := include "gregor.name" . }}
{{- $hasHooks := (.Values.hooks).enabled }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "gregor.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}-nodes
  # No node is ready before a majority of the controllers runs.
  podManagementPolicy: Parallel
  {{- if $hasHooks }}
  # The controller would take a pod while another is missing, so the hook after each change deletes them.
  updateStrategy: {type: OnDelete}
  {{- end }}
  selector:
    matchLabels: {{- include "gregor.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{ merge (include "gregor.selector" . | fromYaml) (.Values.podLabels | default dict) | toJson }}
      annotations:
        kubectl.kubernetes.io/default-container: gregor
        {{- if not $hasHooks }}
        checksum/config: {{ include "gregor.checksum" . }}
        {{- end }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      # If this field were left out, Kubernetes would keep the account of the previous revision.
      serviceAccountName: {{ .Values.serviceAccountName | default "default" | quote }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- include "gregor.placement" . | nindent 6 }}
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
      initContainers: {{ toJson .Values.initContainers }}
      containers:
        - name: gregor
          {{- include "gregor.image" . | nindent 10 }}
          {{- include "gregor.settings" . | nindent 10 }}
          ports:
            - {name: client, containerPort: 9092}
            - {name: controller, containerPort: 9093}
            - {name: replication, containerPort: 9094}
            - {name: http, containerPort: 9404}
            {{- if (.Values.external).enabled }}
            - {name: external, containerPort: 9095}
            {{- end }}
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
                command: [gregor, drain, --when-safe, --timeout, {{ div .Values.terminationGracePeriodSeconds 2 | quote }}, --delay, "5", --no-stop]
          resources: {{ toJson .Values.resources }}
        {{- range .Values.extraContainers }}
        - {{ toJson . }}
        {{- end }}
      volumes:
        - name: files
          projected:
            sources:
              - configMap: {name: {{ $name }}}
              # Tells the hook when the kubelet has refreshed the volumes.
              - downwardAPI:
                  items:
                    - {path: refresh, fieldRef: {fieldPath: "metadata.annotations['gregor-refresh']"}}
        {{- include "gregor.volumes" . | nindent 8 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: home
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ quote .Values.storage.size }}
