{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "gregor.name" . }}
  labels: {{- include "gregor.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "gregor.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "gregor.selector" . | nindent 14 }}
    {{- /* A rule without peers would admit everybody. */}}
    {{- with .Values.networkPolicy.clients }}
    - from: {{ toJson . }}
      ports:
        - port: 9092
        {{- range $.Values.extraPorts }}
        - port: {{ .port }}
        {{- end }}
    {{- end }}
    {{- with include "gregor.external" . | fromYaml }}
    - ports:
        - port: 9095
      {{- with .sourceRanges }}
      from:
        {{- range . }}
        - ipBlock: {cidr: {{ quote . }}}
        {{- end }}
      {{- end }}
    {{- end }}
    {{- with .Values.networkPolicy.monitoring }}
    - from: {{ toJson . }}
      ports:
        - port: 9404
    {{- end }}
{{- end }}
