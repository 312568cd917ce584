{{- with include "gregor.external" . | fromYaml }}
# The one address for clients outside Kubernetes. The nodes relay each connection to the broker that it names.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "gregor.name" $ }}-external
  labels: {{- include "gregor.labels" $ | nindent 4 }}
  annotations: {{ toJson (.annotations | default dict) }}
spec:
  type: LoadBalancer
  # Keeps the clients' addresses, for ACLs, limits and the network policy.
  externalTrafficPolicy: Local
  {{- with .sourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector: {{- include "gregor.selector" $ | nindent 4 }}
  ports:
    # The port's name leaves out the pods that an upgrade has not given the listener yet.
    - {name: external, port: {{ int .port }}, targetPort: external}
{{- end }}
