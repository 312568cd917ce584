# shellcheck shell=bash disable=SC2154,SC2034
# Sourced by run: the Helm chart. A real API server validates and stores its objects. No kubelet runs, so start_pod
# starts the image's file system as the stored StatefulSet says.

api=https://127.0.0.1:6443
chart=$here/../chart

start_api_server() {
  local bin=$CACHE/kubernetes/bin
  token=$(openssl rand -hex 16)
  echo "$token,test,test,system:masters" >tokens.csv
  openssl genrsa -out accounts.key 2048 2>/dev/null
  "$bin/etcd" --data-dir etcd --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 >etcd.out 2>&1 &
  api_server=($!)
  "$bin/kube-apiserver" --etcd-servers http://127.0.0.1:2379 --cert-dir certificates --token-auth-file tokens.csv \
    --bind-address 127.0.0.1 --advertise-address 10.88.0.1 --service-cluster-ip-range 10.89.0.0/24 \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key --service-account-issuer "$api" \
    >api-server.log 2>&1 &
  api_server+=($!)
  eventually kubernetes /readyz
}

# kubernetes PATH [CURL_OPTION]...
kubernetes() {
  http --cacert certificates/apiserver.crt -H "Authorization: Bearer $token" -H 'Content-Type: application/json' "$api$1" "${@:2}"
}

helm() {
  env -i HOME="$PWD" "$CACHE/kubernetes/bin/helm" --kube-apiserver "$api" --kube-ca-file certificates/apiserver.crt \
    --kube-token "$token" --namespace streams "$@"
}

stateful_set() {
  kubernetes /apis/apps/v1/namespaces/streams/statefulsets/gregor
}

# installs ARGUMENT... fails on a warning too, such as that of an unknown field or of the namespace's security level.
installs() {
  helm upgrade --install gregor "$chart" "$@" >helm.log 2>&1 || fail "helm upgrade $* failed"
  ! grep -i warning helm.log || fail "helm upgrade $* warned"
}

check_chart() {
  unpack_image
  chart_installs
  chart_serves
}

chart_installs() {
  step "passes Helm's lint, and installs in a namespace with the security level restricted"
  start_api_server
  kubernetes /api/v1/namespaces -o /dev/null \
    -d '{"metadata": {"name": "streams", "labels": {"pod-security.kubernetes.io/warn": "restricted"}}}'
  prints '0 chart.s. failed' helm lint --strict "$chart"
  installs --set secretName=stores,plugins.configMap.name=plugins,storage.size=1Gi --set-json \
    'extraPorts=[{"name": "external", "port": 9095}],env=[{"name": "KAFKA_OPTS", "value": "-Da=b"}],networkPolicy.monitoring=[]'
  prints uninstalled helm uninstall gregor
  printf '%s\n' 'config: {log.segment.bytes: 536870912, broker.rack: "rack\\{id}\nnode.id=9"}' 'heapOptions: -Xmx256m' >values.yaml
  installs -f values.yaml

  step "scales without a restart, and refuses what would break the quorum"
  stateful_set >set.json
  kubernetes /api/v1/namespaces/streams/configmaps/gregor >files.json
  installs -f values.yaml --set replicas=4
  equal "$(jq .spec.template set.json)" "$(stateful_set | jq .spec.template)"
  refuses 'controllers=5 cannot change' helm upgrade gregor "$chart" --set replicas=5,controllers=5
  refuses 'replicas=2 must be at least' helm upgrade gregor "$chart" --set replicas=2
  refuses "replica'|replica is" helm upgrade gregor "$chart" --set replica=4
  kill -KILL "${api_server[@]}"
  wait "${api_server[@]}" 2>/dev/null || true
}

container() {
  jq -r ".spec.template.spec.containers[0] | $1" set.json
}

# Volumes belong to root and to the pod's fsGroup. The root file system is read-only.
create_pod() {
  local name path group
  create "$1" "$1.$(jq -r .spec.serviceName set.json).streams.svc.cluster.local"
  group=$(jq .spec.template.spec.securityContext.fsGroup set.json)
  for path in $(container '.volumeMounts[].mountPath'); do
    mount -t tmpfs -o "gid=$group,mode=2775" tmpfs "$1$path"
  done
  path=$(container '.volumeMounts[] | select(.name == "config").mountPath')
  for name in $(jq -r '.data | keys[]' files.json); do
    jq -j --arg name "$name" '.data[$name]' files.json >"$1$path/$name"
  done
  mount -o remount,bind,ro "$1"
}

start_pod() {
  local variables
  user=$(jq -r '.spec.template.spec.securityContext | "\(.runAsUser):\(.runAsGroup)"' set.json)
  mapfile -t variables < <(container '.env[] | select(.value) | "\(.name)=\(.value)"')
  start "$1" "${variables[@]//\$(POD_NAME)/$1}"
}

# probe POD KIND
probe() {
  http "http://${addresses[$1]}:$(container ".$2.httpGet as \$get | (.ports[] | select(.name == \$get.port).containerPort | tostring) + \$get.path")"
}

chart_serves() {
  local pod hook
  step "starts three pods, which pass their probes"
  equal "$image_name" "$(container .image)"
  create_pod gregor-0
  start_pod gregor-0
  eventually probe gregor-0 startupProbe
  refuses 503 probe gregor-0 readinessProbe
  for pod in gregor-{1,2}; do
    create_pod "$pod"
    start_pod "$pod"
  done
  await_ready gregor-{0,1,2}
  prints ready probe gregor-1 readinessProbe
  prints alive probe gregor-1 livenessProbe
  equal $'rack\\1\nnode.id=9' "$(value_of gregor-1 broker.rack)"
  produce gregor-0:9092 first

  step "drains a leader in preStop, and takes it back at a new address"
  pod=gregor-$("${kcat[@]}" -b gregor-0:9092 -L -J -t greetings | jq '.topics[0].partitions[0].leader')
  mapfile -t hook < <(container '.lifecycle.preStop.exec.command[]')
  inside "$pod" "${hook[@]}" >pre-stop.log 2>&1 || fail "preStop ended with status $?"
  stop "$pod"
  produce gregor-0:9092,gregor-1:9092 second 2>/dev/null
  readdress "$pod"
  chmod -R g+w "$pod/var/lib/gregor"
  start_pod "$pod"
  await_ready "$pod"
  has_all_replicas "$pod"
  has_records "$pod:9092" first second
  ! grep -F /deploy "$pod.log" | grep -E 'WARN|ERROR' || fail "the node refuses its deploy folder"

  step "replaces a lost volume"
  stop "$pod"
  find "$pod/var/lib/gregor" -mindepth 1 -delete
  start_pod "$pod"
  await_ready "$pod"
  has_all_replicas "$pod"
  grep -q second "$pod"/var/lib/gregor/data/greetings-0/*.log || fail "the records are not copied"
}

has_all_replicas() {
  equal 3 "$("${kcat[@]}" -b "$1:9092" -L -J -t greetings | jq '.topics[0].partitions[0].isrs | length')"
}
