{{/* The value `external` as JSON; empty if it is off. With --reuse-values, a release of an earlier chart has none of its defaults. */}}
{{- define "gregor.external" -}}
{{- if (.Values.external).enabled }}
{{- merge (deepCopy .Values.external) (dict "port" 9095 "authentication" "sasl") | toJson }}
{{- end }}
{{- end }}

{{/* The keys of the listener EXTERNAL without their prefix, as YAML. Takes the value `external`. */}}
{{- define "gregor.externalListener" -}}
gregor.relay.enable: true
ssl.keystore.type: PEM
{{- with .combinedPem }}
ssl.keystore.location: /mnt/external/tls/{{ . }}
{{- else }}
ssl.keystore.key: ${external:/mnt/external/tls:tls.key}
ssl.keystore.certificate.chain: ${external:/mnt/external/tls:tls.crt}
{{- end }}
{{- if eq .authentication "sasl" }}
sasl.enabled.mechanisms: SCRAM-SHA-512
scram-sha-512.sasl.jaas.config: org.apache.kafka.common.security.scram.ScramLoginModule required;
{{- else if eq .authentication "certificate" }}
ssl.client.auth: required
ssl.truststore.type: PEM
ssl.truststore.location: /mnt/external/clients/ca.crt
{{- end }}
{{- end }}

{{/* Adds the listener EXTERNAL to a node's `settings`, and renders nothing. Takes a dict with those and the value `external`. */}}
{{- define "gregor.addExternal" -}}
{{- $settings := .settings }}
{{- $keys := dict }}
{{- range $key, $value := include "gregor.externalListener" .external | fromYaml }}
{{- $_ := set $keys (print "listener.name.external." $key) $value }}
{{- end }}
{{- $entries := dict
  "listeners" "EXTERNAL://:9095"
  "advertised.listeners" (printf "EXTERNAL://{pod}.%s:%d" .external.domain (int .external.port))
  "listener.security.protocol.map" (eq .external.authentication "sasl" | ternary "EXTERNAL:SASL_SSL" "EXTERNAL:SSL") }}
{{- /* A key store is one file, and a TLS Secret has two. */}}
{{- if not .external.combinedPem }}
{{- $_ := set $entries "config.providers" "external" }}
{{- $_ = set $keys "config.providers.external.class" "org.apache.kafka.common.config.provider.DirectoryConfigProvider" }}
{{- $_ = set $keys "config.providers.external.param.allowed.paths" "/mnt/external/tls" }}
{{- end }}
{{- range $key, $entry := $entries }}
{{- $_ := set $settings $key (list (get $settings $key) $entry | compact | join ",") }}
{{- end }}
{{- range $key, $value := $keys }}
{{- if not (hasKey $settings $key) }}
{{- $_ := set $settings $key $value }}
{{- end }}
{{- end }}
{{- end }}
