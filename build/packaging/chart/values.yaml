image:
  # where you have pushed the image
  repository: gregor
  # default: the chart's appVersion
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The number of nodes. Each is a broker, and its node.id is the number of its pod.
replicas: 3

# The first nodes are controllers too. Their number cannot change after the installation.
controllers: 3

# default: derived from the namespace and the release's name
clusterId: ""

# Kafka's and Gregor's keys. They replace the chart's own; a change restarts the nodes one at a time.
# In a value, {pod} is the pod's name and {id} its number.
config: {}
#  num.partitions: 6
#  log.retention.hours: 72

# A Secret whose files appear in /etc/kafka/secrets, such as key stores
secretName: ""

# More variables, such as KAFKA_* settings from a Secret, in the syntax of a container
env: []
envFrom: []

heapOptions: -Xms1g -Xmx1g

# text or json
logFormat: text

# What the heap leaves of the memory is the page cache.
resources:
  requests:
    cpu: 500m
    memory: 2Gi

storage:
  size: 20Gi
  # default: the cluster's default class
  className: ""

# The source of a volume with plugins, such as {configMap: {name: plugins}}
plugins: {}

# How long a node has to drain and to shut down
terminationGracePeriodSeconds: 300

networkPolicy:
  enabled: true
  # Who reaches the ports of the clients and of HTTP, as the peers of a NetworkPolicy. Default: the pods of this namespace.
  clients:
    - podSelector: {}
  monitoring:
    - podSelector: {}

# The port of the listener CLIENT is 9092. Name the ports of listeners that you add in `config` here.
extraPorts: []
#  - {name: external, port: 9095}

podAnnotations: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

clusterDomain: cluster.local
nodeSelector: {}
tolerations: []
# default: the nodes prefer different machines
affinity: {}
topologySpreadConstraints: []
