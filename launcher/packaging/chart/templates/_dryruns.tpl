{{/* The fields that values reach, as JSON. The Job before a change has Kubernetes judge them; DryRuns reads this list. */}}
{{- define "gregor.dryRuns" -}}
{{- $name := include "gregor.name" . }}
{{- $path := print "statefulsets/" $name }}
{{- $set := include (print .Template.BasePath "/statefulset.yaml") . | fromYaml }}
{{- $claim := (first $set.spec.volumeClaimTemplates).spec }}
{{- $volumes := printf "storage.size=%v and storage.className=%q cannot be applied; keep the present ones, or see docs/operate/kubernetes.md#enlarging-the-volumes"
  .Values.storage.size ($claim.storageClassName | default "") }}
{{- $runs := list (dict "path" $path "fields" (dict "/spec/volumeClaimTemplates/0/spec" $claim) "refusal" $volumes) }}
{{- if .Values.hooks.check }}
{{- $service := include (print .Template.BasePath "/services.yaml") . | splitList "\n---\n" | first | fromYaml }}
{{- $runs = append $runs (dict "path" $path "fields" (dict "/spec/template" $set.spec.template)) }}
{{- $runs = append $runs (dict "path" (print "services/" $name) "fields" (dict "/metadata/annotations" $service.metadata.annotations "/spec/ports" $service.spec.ports)) }}
{{- /* The external Service may not exist yet, so the other one tries its annotations. */}}
{{- with (include "gregor.external" . | fromYaml).annotations }}
{{- $runs = append $runs (dict "path" (print "services/" $name) "fields" (dict "/metadata/annotations" .)) }}
{{- end }}
{{- with include (print .Template.BasePath "/networkpolicy.yaml") . | fromYaml }}
{{- $runs = append $runs (dict "path" (print "networkpolicies/" $name) "fields" (dict "/spec" .spec)) }}
{{- end }}
{{- end }}
{{- /* The kubelet would expand $(NAME) in an argument. */}}
{{- toJson $runs | replace "$" "\\u0024" }}
{{- end }}
