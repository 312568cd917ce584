# shellcheck shell=bash disable=SC2154,SC2034
# Sourced by run: a cluster with the real API server, its access control and its controllers. kubelet/ runs the pods.

api=https://10.88.0.1:6443
objects=/api/v1/namespaces/streams
chart=$here/../chart

start_api_server() {
  local bin=$CACHE/kubernetes/bin
  token=$(openssl rand -hex 16)
  echo "$token,test,test,system:masters" >tokens.csv
  openssl genrsa -out accounts.key 2048 2>/dev/null
  "$bin/etcd" --data-dir etcd --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 >etcd.out 2>&1 &
  "$bin/kube-apiserver" --etcd-servers http://127.0.0.1:2379 --cert-dir certificates --token-auth-file tokens.csv \
    --bind-address 10.88.0.1 --advertise-address 10.88.0.1 --service-cluster-ip-range 10.89.0.0/24 --authorization-mode RBAC \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key --service-account-issuer "$api" \
    >api-server.out 2>&1 &
  eventually kubernetes /readyz
  kubernetes /api/v1/namespaces -o /dev/null -d '{"metadata": {"name": "streams", "labels":
    {"pod-security.kubernetes.io/warn": "restricted", "pod-security.kubernetes.io/enforce": "restricted"}}}'
  install -m 600 /dev/stdin kubeconfig <<YAML
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "$api", certificate-authority: certificates/apiserver.crt}}]
users: [{name: test, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: test, namespace: streams}}]
current-context: test
YAML
}

start_controllers_and_kubelet() {
  "$CACHE/kubernetes/bin/kube-controller-manager" --kubeconfig kubeconfig --secure-port 0 --leader-elect=false \
    --root-ca-file certificates/apiserver.crt \
    --controllers statefulset,job,disruption,garbagecollector,serviceaccount,pvc-protection,root-ca-cert-publisher >controllers.out 2>&1 &
  add_devices devices
  mkdir pending
  /usr/bin/python3 -Bu "$here/kubelet" >kubelet.log 2>&1 &
  eventually kubernetes $objects/configmaps/kube-root-ca.crt
}

# kubernetes PATH [CURL_OPTION]...
kubernetes() {
  http --cacert certificates/apiserver.crt -H "Authorization: Bearer $token" -H 'Content-Type: application/json' "$api$1" "${@:2}"
}

helm() {
  env -i HOME="$PWD" "$CACHE/kubernetes/bin/helm" --kubeconfig kubeconfig "$@"
}

# store KIND NAME FIELD FILE... makes a Secret or a ConfigMap of these files.
store() {
  local file
  kubernetes "$objects/$1" -d "{\"metadata\": {\"name\": \"$2\"}}" >/dev/null 2>&1 || true
  for file in "${@:4}"; do base64 -w0 "$file" | jq -R "{\"${file##*/}\": .}"; done |
    jq -s "{metadata: {name: \"$2\"}, $3: add}" | kubernetes "$objects/$1/$2" -X PUT -d @- -o /dev/null
}

# of_nodes FILTER prints that field of each node's pod, on one line.
of_nodes() {
  kubernetes "$objects/pods?labelSelector=app.kubernetes.io/name=gregor" | jq -r "[.items[] | $1] | join(\" \")"
}

# nodes_have FILTER VALUES
nodes_have() {
  [[ $(of_nodes "$1") == "$2" ]]
}

home_of() {
  echo "$PWD/claims/$(kubernetes "$objects/persistentvolumeclaims/home-$1" | jq -r .metadata.uid)"
}

# on POD COMMAND... sends a command to the node's shell, through its volume.
on() {
  JAVA_HOME=$PWD/image/opt/java image/opt/gregor/bin/gregor shell --home "$(home_of "$1")" "${@:2}"
}
