{{- /* Each Job has an account whose rights end with it. The Jobs stay for a day, for their logs. */}}
{{- define "gregor.hook" -}}
name: {{ .job }}
labels: {{- include "gregor.labels" .root | nindent 2 }}
annotations:
  helm.sh/hook: {{ .events }}
  helm.sh/hook-weight: "-1"
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}

{{- /* With --reuse-values, a release of an earlier chart has no hooks among its values. */}}
{{- if (.Values.hooks).enabled }}
{{- $name := include "gregor.name" . }}
{{- $pods := list }}
{{- range until (int .Values.replicas) }}
{{- $pods = append $pods (printf "%s-%d" $name .) }}
{{- end }}
{{- range $when, $events := dict "before" "pre-install,pre-upgrade,pre-rollback" "after" "post-install,post-upgrade,post-rollback" }}
{{- $job := printf "%s-%s" $name $when }}
{{- $isBefore := eq $when "before" }}
{{- $checks := and $isBefore $.Values.hooks.check }}
{{- $metadata := include "gregor.hook" (dict "root" $ "job" $job "events" $events) | nindent 2 }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- $metadata }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- $metadata }}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}], verbs: [get, patch]}
  - {apiGroups: [""], resources: [pods/exec], resourceNames: {{ toJson $pods }}, verbs: [get, create]}
  {{- if $isBefore }}
  - {apiGroups: [""], resources: [pods], resourceNames: {{ toJson $pods }}, verbs: [get]}
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [patch]}
  {{- else }}
  - {apiGroups: [""], resources: [pods], resourceNames: {{ toJson $pods }}, verbs: [get, patch, delete]}
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- $metadata }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $job }}}
subjects:
  - {kind: ServiceAccount, name: {{ $job }}, namespace: {{ quote $.Release.Namespace }}}
{{- if $checks }}
---
# The first and the last node have all the roles that there are.
apiVersion: v1
kind: ConfigMap
metadata: {{- $metadata }}
data: {{- include "gregor.files" (dict "root" $ "ids" (list 0 (int (sub (len $pods) 1)) | uniq)) | nindent 2 }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $job }}
  labels: {{- include "gregor.labels" $ | nindent 4 }}
  annotations:
    helm.sh/hook: {{ $events }}
    helm.sh/hook-delete-policy: before-hook-creation
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ int $.Values.hooks.deadlineSeconds }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels: {{ merge (dict "app.kubernetes.io/name" "gregor-hook" "app.kubernetes.io/instance" $.Release.Name) $.Values.hooks.podLabels | toJson }}
      annotations: {{ toJson $.Values.hooks.podAnnotations }}
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $job }}
      {{- include "gregor.placement" $ | nindent 6 }}
      containers:
        - name: hook
          command: [/opt/gregor/container/hook, {{ $when }}, {{ $name }}, {{ len $pods | quote }}, {{ ternary $.Values.controllers $.Values.hooks.watchSeconds $isBefore | int | quote }}]
          resources: {{ toJson $.Values.hooks.resources }}
          {{- include "gregor.image" $ | nindent 10 }}
      {{- if $checks }}
          {{- include "gregor.settings" $ | nindent 10 }}
      initContainers: {{ toJson $.Values.initContainers }}
      volumes:
        - {name: home, emptyDir: {}}
        - {name: files, configMap: {name: {{ $job }}}}
        {{- include "gregor.volumes" $ | nindent 8 }}
      {{- end }}
{{- end }}
{{- end }}
