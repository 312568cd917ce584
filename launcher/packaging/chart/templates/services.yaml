# The address for bootstrap.servers. It leads to the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "gregor.name" . }}
  labels: {{- include "gregor.labels" . | nindent 4 }}
  annotations: {{ toJson (.Values.serviceAnnotations | default dict) }}
spec:
  selector: {{- include "gregor.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 9092}
    {{- range .Values.extraPorts }}
    - {name: {{ quote .name }}, port: {{ .port }}}
    {{- end }}
---
# Gives each pod a name, also before it is ready: the controllers must find each other to become so.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "gregor.name" . }}-nodes
  labels: {{- include "gregor.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "gregor.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 9092}
    - {name: controller, port: 9093}
    - {name: replication, port: 9094}
    - {name: http, port: 9404}
