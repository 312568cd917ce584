{{- $name := include "gregor.name" . }}
{{- $controllers := toString (int .Values.controllers) }}
{{- if lt (int .Values.replicas) (int .Values.controllers) }}
{{- fail (printf "replicas=%d must be at least controllers=%s; for one node, set both to 1" (int .Values.replicas) $controllers) }}
{{- end }}
{{- with lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- if ne .data.controllers $controllers }}
{{- fail (printf "controllers=%s cannot change, because the quorum is static; keep controllers=%s" $controllers .data.controllers) }}
{{- end }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "gregor.labels" . | nindent 4 }}
data:
  controllers: {{ quote $controllers }}
  checksum: {{ include "gregor.checksum" . }}
  {{- include "gregor.files" (dict "root" . "ids" (until (int .Values.replicas))) | nindent 2 }}
