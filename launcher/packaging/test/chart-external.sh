# shellcheck shell=bash disable=SC2154,SC2034
# Sourced by run: the chart's access for clients outside Kubernetes, and its racks. It uses the functions of chart.sh.

external=external.enabled=true,external.domain=kafka.example.com,external.secretName=wildcard
bootstrap=bootstrap.kafka.example.com:9443

# external_template ARGUMENT... renders the chart with external access.
external_template() {
  helm template gregor "$chart" --set "$external" "$@"
}

check_chart_external_values() {
  local value
  : >kubeconfig
  step "asks for a login unless told otherwise, also without the defaults, as after --reuse-values"
  prints 'EXTERNAL:SASL_SSL' external_template
  prints 'EXTERNAL:SASL_SSL' external_template --set external.authentication=null,external.port=null
  prints 'external.ssl.client.auth=required' external_template --set external.authentication=certificate,external.clientCaSecretName=ca
  prints 'EXTERNAL:SSL$' external_template --set external.authentication=none

  step "keeps the listeners, the providers and the keys of config"
  prints ' listeners=A://:1,EXTERNAL://:9095,CONTROLLER' external_template --set config.listeners=A://:1
  prints 'config.providers=file,external$' external_template --set 'config.config\.providers=file'
  prints 'mechanisms=PLAIN$' external_template --set 'config.listener\.name\.external\.sasl\.enabled\.mechanisms=PLAIN'

  step "gives the nodes no cluster secret that stands in a template"
  equal '' "$(external_template --show-only templates/configmap.yaml 2>&1 | grep cluster.secret)"

  step "refuses what cannot work"
  for value in '' '*.example.com' 10.0.0.1 example.com:9095; do
    refuses 'external.domain=.* must be a domain' external_template --set "external.domain=$value"
  done
  refuses 'needs external.secretName.* \*.kafka.example.com' external_template --set external.secretName=
  refuses 'needs external.clientCaSecretName' external_template --set external.authentication=certificate
  refuses 'clientCaSecretName has no effect' external_template --set external.authentication=none,external.clientCaSecretName=ca
  for value in port=0 authentication=tls 'sourceRanges[0]=10.0.0.1' annotations.a=1; do
    refuses "external.${value%%[=[]*}" external_template --set "external.$value"
  done
  for value in config.listeners=EXTERNAL://:1 config.listeners=TLS://:9095 'extraPorts[0].name=a,extraPorts[0].port=9095'; do
    refuses 'take that name and that port out' external_template --set "$value"
  done
}

check_chart_external_access() {
  local pod
  prepare_outside
  step "installs without external access"
  echo "{hooks: {watchSeconds: 2}, heapOptions: -Xmx256m $quick_jvm -XX:+UseSerialGC}" >values.yaml
  prints 'applied: pods=3' upgrade
  client register gregor-0:9092 secret

  step "refuses an annotation that Kubernetes would refuse, before it changes anything"
  refuses_whole 'refuses.*annotations.*not valid' upgrade --set "$external,external.annotations.not valid=a"

  step "adds it in one upgrade, and a client reaches all pods through one address"
  prints "bootstrap.servers=$bootstrap" upgrade --set "$external,external.port=9443,external.sourceRanges[0]=10.88.0.0/24"
  equal 'gregor-external ["10.88.0.0/24"]' "$(load_balancers)"
  equal '[{"ipBlock":{"cidr":"10.88.0.0/24"}}]' "$(external_rule | jq -c .from)"
  visits 0 1 2
  prints '^gregor_relay_opened_connections_total.* [1-9]' http gregor-0:9404/metrics
  refuses 'SaslAuthenticationException' client visit "$bootstrap" wrong

  step "loads a renewed certificate in an upgrade, and reaches a fourth pod, without a restart"
  first_processes=$(processes)
  issue_wildcard
  prints 'applied: pods=4' upgrade --reuse-values --set replicas=4
  visits 0 1 2 3
  equal "$first_processes" "$(processes | cut -d' ' -f1-3)"

  step "takes it away again"
  prints 'applied: pods=4' upgrade --reuse-values --set external.enabled=false
  equal '' "$(load_balancers)$(external_rule)"
  equal '' "$(for pod in gregor-{0..3}; do on "$pod" listener:list; done | grep EXTERNAL)"
}

check_chart_external_install() {
  local number pod tls=(-b "$bootstrap" -X security.protocol=SSL -X ssl.ca.location=tls.crt -L -m 20)
  prepare_outside
  openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=client -keyout client.key -out ca.crt 2>/dev/null
  store secret generic clients --from-file ca.crt
  cat >values.yaml <<YAML
replicas: 2
controllers: 1
hooks: {watchSeconds: 2}
heapOptions: -Xmx256m $quick_jvm -XX:+UseSerialGC
rackFromZone: true
external: {port: 9443, authentication: certificate, clientCaSecretName: clients}
YAML
  step "refuses racks while the machines have no zone"
  refuses 'has told this pod no zone' upgrade --set "$external"

  step "installs with external access, and takes each rack from the zone of the pod's machine"
  for number in {1..4}; do kubectl label node "machine-$number" "topology.kubernetes.io/zone=zone-$number" >/dev/null; done
  prints 'applied: pods=2' upgrade --set "$external"
  for pod in gregor-{0,1}; do
    equal "$(machine_of "$pod" | sed s/machine/zone/)" "$(on "$pod" config:show broker.rack -o json | jq -r .value)"
  done
  equal '{"ports":[{"port":9095,"protocol":"TCP"}]}' "$(external_rule)"

  step "admits only a client with a certificate"
  prints 'broker 1 at gregor-1.kafka.example.com:9443' outside "${kcat[@]}" "${tls[@]}" -X ssl.key.location=client.key -X ssl.certificate.location=ca.crt
  refuses 'alert.*certificate' outside "${kcat[@]}" "${tls[@]}"

  step "loads a renewed certificate by itself from a combined entry"
  prints 'applied: pods=2' upgrade --reuse-values --set external.combinedPem=tls-combined.pem
  first_processes=$(processes)
  issue_wildcard
  eventually has_renewed gregor-0
  eventually has_renewed gregor-1
  equal "$first_processes" "$(processes)"

  step "admits everybody when asked, and requires a login again"
  prints 'applied: pods=2' upgrade --reuse-values --set external.authentication=none,external.clientCaSecretName=
  prints '2 brokers' outside "${kcat[@]}" "${tls[@]}"
  prints 'applied: pods=2' upgrade --reuse-values --set external.authentication=sasl,external.clientCaSecretName=,external.combinedPem=
  refuses 'Failed to acquire metadata' outside "${kcat[@]}" "${tls[@]}"
  client register gregor-0:9092 secret
  visits 0 1
}

# The names of the domain lead to the load balancer, and no other name resolves.
prepare_outside() {
  start_api_server
  start_machines
  issue_wildcard
  echo 10.88.0.1 {bootstrap,gregor-{0..3}}.kafka.example.com >outside-hosts
  start_load_balancer gregor-external "${bootstrap#*:}"
}

issue_wildcard() {
  openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=kafka -addext 'subjectAltName=DNS:*.kafka.example.com' \
    -keyout tls.key -out tls.crt 2>/dev/null
  cat tls.key tls.crt >tls-combined.pem
  store secret generic wildcard --type kubernetes.io/tls --from-file tls.key,tls.crt,tls-combined.pem
}

has_renewed() {
  [[ $(outside openssl s_client -connect "$bootstrap" -servername "$1.kafka.example.com" </dev/null) == *"$(<tls.crt)"* ]]
}

# client ARGUMENT... runs OutsideClient, which only registers its user from inside.
client() {
  local from=outside
  [[ $1 != register ]] || from='command'
  "$from" timeout 300 java "$quick_jvm" -XX:+UseSerialGC -Dlogback.configurationFile=image/opt/gregor/config/logback-tools.xml \
    -cp 'image/opt/gregor/lib/*:image/opt/gregor/bundles/10/*' "$here/OutsideClient.java" "$@"
}

# visits ID... writes and reads on exactly these brokers.
visits() {
  prints "^visited$(printf ' gregor-%s.kafka.example.com:9443' "$@")\$" client visit "$bootstrap" secret
}

load_balancers() {
  kubectl get services -o json | jq -r '.items[] | select(.spec.type == "LoadBalancer") | "\(.metadata.name) \(.spec.loadBalancerSourceRanges)"'
}

external_rule() {
  kubectl get networkpolicy gregor -o json | jq -c '.spec.ingress[] | select(any(.ports[]?; .port == 9095))'
}
