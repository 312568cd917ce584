{{/* The server.properties of one node. Takes a dict with the chart's `root`, the node's `id`, and `isCheck` if no node will run with it. */}}
{{- define "gregor.properties" -}}
{{- $root := .root }}
{{- $name := include "gregor.name" $root }}
{{- $domain := include "gregor.domain" $root }}
{{- $pod := printf "%s-%d" $name .id }}
{{- $controllers := int $root.Values.controllers }}
{{- $isController := lt .id $controllers }}
{{- $voters := list }}
{{- range until $controllers }}
{{- $voters = append $voters (printf "%d@%s-%d.%s:9093" . $name . $domain) }}
{{- end }}
{{- $copies := min 3 $controllers }}
{{- $inSync := min 2 $controllers }}
{{- $settings := dict
  "node.id" .id
  "process.roles" (ternary "broker,controller" "broker" $isController)
  "controller.quorum.voters" (join "," $voters)
  "controller.listener.names" "CONTROLLER"
  "inter.broker.listener.name" "REPLICATION"
  "listeners" "CLIENT://:9092,REPLICATION://:9094"
  "advertised.listeners" (printf "CLIENT://{pod}.%s:9092,REPLICATION://{pod}.%s:9094" $domain $domain)
  "listener.security.protocol.map" "CLIENT:PLAINTEXT,REPLICATION:PLAINTEXT,CONTROLLER:PLAINTEXT"
  "gregor.http.listeners" "http://0.0.0.0:9404"
  "log.dirs" "data"
  "initial.broker.registration.timeout.ms" 600000
  "default.replication.factor" $copies
  "min.insync.replicas" $inSync
  "offsets.topic.replication.factor" $copies
  "transaction.state.log.replication.factor" $copies
  "transaction.state.log.min.isr" $inSync
  "share.coordinator.state.topic.replication.factor" $copies
  "share.coordinator.state.topic.min.isr" $inSync }}
{{- range $key, $value := $root.Values.config }}
{{- $_ := set $settings $key $value }}
{{- end }}
{{- with include "gregor.external" $root | fromYaml }}
{{- include "gregor.addExternal" (dict "settings" $settings "external" .) }}
{{- /* The relay needs the cluster secret, which the first Job creates only after its check. */}}
{{- if and $.isCheck (not (hasKey $settings "gregor.cluster.secret")) }}
{{- $_ := set $settings "gregor.cluster.secret" "only-for-the-check-of-these-values" }}
{{- end }}
{{- end }}
{{- if $isController }}
{{- $_ := set $settings "listeners" (printf "%s,CONTROLLER://:9093" $settings.listeners) }}
{{- $_ = set $settings "advertised.listeners" (printf "%s,CONTROLLER://{pod}.%s:9093" (get $settings "advertised.listeners") $domain) }}
{{- end }}
{{- range $key, $value := $settings }}
{{- if and (kindIs "float64" $value) (gt (float64 $value) 9007199254740991.0) }}
{{- if ne $value 9223372036854775807.0 }}
{{- fail (printf "config.%s is too large for a number of YAML; put it in quotes" $key) }}
{{- end }}
{{- $value = "9223372036854775807" }}
{{- end }}
{{- /* Helm would print a large number with an exponent. */}}
{{- $text := kindIs "string" $value | ternary $value (toJson $value) | replace "{pod}" $pod | replace "{id}" (toString $.id) }}
{{ $key }}={{ $text | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r" }}
{{- end }}
{{- end }}

{{/* The entries of a ConfigMap. Takes a dict with the chart's `root`, the nodes' `ids`, and perhaps `isCheck`. */}}
{{- define "gregor.files" -}}
shipped-plugins: {{ join "\n" .root.Values.shippedPlugins | quote }}
{{- range .ids }}
{{ include "gregor.name" $.root }}-{{ . }}.properties: |
  {{- include "gregor.properties" (dict "root" $.root "id" . "isCheck" $.isCheck) | trim | nindent 2 }}
{{- end }}
{{- end }}

{{- define "gregor.checksum" -}}
{{ include "gregor.files" (dict "root" . "ids" (list 0)) | sha256sum | quote }}
{{- end }}
