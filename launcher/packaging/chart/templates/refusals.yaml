{{- /* Helm applies the objects one by one, so a refusal by Kubernetes would leave half a change. This file renders nothing. */}}
{{- $name := include "gregor.name" . }}

{{- /* Some clusters allow a Service's name to begin with a digit. */}}
{{- if not (or (regexMatch "^[a-z][-a-z0-9]*$" $name) (lookup "v1" "Service" .Release.Namespace $name)) }}
{{- fail (printf "release=%s cannot name a Service; choose a name that begins with a letter and has no dot" .Release.Name) }}
{{- end }}

{{- $controllers := toString (int .Values.controllers) }}
{{- if lt (int .Values.replicas) (int .Values.controllers) }}
{{- fail (printf "replicas=%d must be at least controllers=%s; for one node, set both to 1" (int .Values.replicas) $controllers) }}
{{- end }}
{{- with lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- if ne .data.controllers $controllers }}
{{- fail (printf "controllers=%s cannot change, because the quorum is static; keep controllers=%s" $controllers .data.controllers) }}
{{- end }}
{{- end }}

{{- $config := .Values.config | default dict }}
{{- with include "gregor.external" . | fromYaml }}
{{- $domain := .domain | default "" }}
{{- if not (regexMatch "^([a-z0-9][a-z0-9-]*[.])*[a-z][a-z0-9-]*$" $domain) }}
{{- fail (printf "external.domain=%q must be a domain in lower case, without * or a port, such as kafka.example.com" $domain) }}
{{- end }}
{{- if not .secretName }}
{{- fail (printf "external.enabled=true needs external.secretName, a TLS Secret with a certificate for *.%s" .domain) }}
{{- end }}
{{- if and (eq .authentication "certificate") (not .clientCaSecretName) }}
{{- fail "external.authentication=certificate needs external.clientCaSecretName, a Secret with the clients' authority in ca.crt" }}
{{- end }}
{{- if and (ne .authentication "certificate") .clientCaSecretName }}
{{- fail (printf "external.clientCaSecretName has no effect with external.authentication=%s; set that to certificate" .authentication) }}
{{- end }}
{{- $taken := list (get $config "listeners") (get $config "listener.security.protocol.map") }}
{{- range $.Values.extraPorts }}
{{- $taken = append $taken (printf "%v:%v" .name .port) }}
{{- end }}
{{- if regexMatch `(?i)(^|,)\s*external:|:9095\s*(,|$)` (join "," $taken) }}
{{- fail "external.enabled=true adds the listener EXTERNAL on port 9095; take that name and that port out of config and extraPorts" }}
{{- end }}
{{- end }}

{{- if and (.Values.prometheusRule).enabled (not (.Values.podMonitor).enabled) }}
{{- fail "prometheusRule.enabled=true needs podMonitor.enabled=true, because the alerts watch the job of that PodMonitor" }}
{{- end }}

{{- if .Values.rackFromZone }}
{{- if hasKey $config "broker.rack" }}
{{- fail "rackFromZone=true would override broker.rack in config; remove one of them" }}
{{- end }}
{{- /* In 1.34, a feature gate decides, which only the first Job can tell. */}}
{{- if semverCompare "<1.34.0-0" .Capabilities.KubeVersion.Version }}
{{- fail (printf "rackFromZone=true needs Kubernetes 1.35, and %s tells no pod its zone; set broker.rack in config" .Capabilities.KubeVersion.Version) }}
{{- end }}
{{- end }}

{{- /* No other value reaches a field of the StatefulSet that is immutable. */}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $claim := (first .spec.volumeClaimTemplates).spec }}
{{- $size := $claim.resources.requests.storage }}
{{- if ne (include "gregor.bytes" $size) (include "gregor.bytes" $.Values.storage.size) }}
{{- fail (printf "storage.size=%v cannot be applied to a StatefulSet; keep storage.size=%s, or see docs/operate/kubernetes.md#enlarging-the-volumes" $.Values.storage.size $size) }}
{{- end }}
{{- $class := $claim.storageClassName | default "" }}
{{- $wanted := $.Values.storage.className | default "" | toString }}
{{- if ne $class $wanted }}
{{- fail (printf "storage.className=%q cannot be applied to existing volumes; keep storage.className=%q" $wanted $class) }}
{{- end }}
{{- end }}

{{- /* Takes a quantity of Kubernetes, which stores 1.5Gi as 1536Mi. */}}
{{- define "gregor.bytes" }}
{{- $units := dict "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 "Pi" 0x1p50 }}
{{- $unit := regexFind "[A-Za-z]*$" (toString .) }}
{{- mulf (toString . | trimSuffix $unit | float64) (get $units $unit | default 1) | printf "%.0f" }}
{{- end }}
