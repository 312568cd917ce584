{{- $name := include "gregor.name" . }}
{{- $job := printf "%s/%s" .Release.Namespace $name }}
{{- if (.Values.podMonitor).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{ merge (include "gregor.labels" . | fromYaml) (.Values.podMonitor.labels | default dict) | toJson }}
spec:
  selector:
    matchLabels: {{- include "gregor.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ quote $job }}}
{{- end }}
{{- if (.Values.prometheusRule).enabled }}
{{- $groups := (.Files.Get "alerts.yml" | fromYaml).groups }}
{{- if not $groups }}
{{- fail "prometheusRule.enabled=true needs the chart's alerts.yml, which is a link to config/alerts.yml; copy that file in its place" }}
{{- end }}
{{- /* Each rule keeps only this release's job. Otherwise every release would report the alerts of all the others too. */}}
{{- range $groups }}
{{- range .rules }}
{{- $_ := set . "expr" (printf `(%s) and on (job) label_replace(vector(1), "job", %q, "", "")` .expr $job) }}
{{- /* The Prometheus Operator routes an alert by its namespace, which an aggregation by job drops. */}}
{{- $_ := set . "labels" (merge (dict "namespace" $.Release.Namespace) (.labels | default dict)) }}
{{- end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ merge (include "gregor.labels" . | fromYaml) (.Values.prometheusRule.labels | default dict) | toJson }}
spec:
  groups: {{- toYaml $groups | nindent 4 }}
{{- end }}
