{{- define "gregor.name" -}}
{{ contains "gregor" .Release.Name | ternary .Release.Name (printf "%s-gregor" .Release.Name) | trunc 50 | trimSuffix "-" }}
{{- end }}

{{/* What follows a pod's name in its address */}}
{{- define "gregor.domain" -}}
{{ include "gregor.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* 16 bytes in base64: the last of 22 characters has only two bits. */}}
{{- define "gregor.clusterId" -}}
{{ .Values.clusterId | default (printf "%s/%s" .Release.Namespace .Release.Name | sha256sum | trunc 21 | printf "%sA") }}
{{- end }}

{{- define "gregor.selector" -}}
app.kubernetes.io/name: gregor
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "gregor.labels" -}}
{{ include "gregor.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimAll "-_." }}
{{- end }}
