# shellcheck shell=bash disable=SC2154,SC2034
# Sourced by run: a cluster with the real API server, its access control, controllers and scheduler. kubelet/ runs the pods.

# shellcheck source=pod-hosts.sh
. "$(dirname "${BASH_SOURCE[0]}")/pod-hosts.sh"

kubernetes_tools=$CACHE/kubernetes/bin
chart=$(dirname "${BASH_SOURCE[0]}")/../chart

# Needs the network, so .ci/packages calls it before the checks.
install_kubernetes() {
  [[ ! -x $kubernetes_tools/kubectl ]] || return 0
  command -v micromamba >/dev/null || { echo "the chart's checks need micromamba, to install Helm and Kubernetes" >&2; return 1; }
  echo "installing Helm, Kubernetes and etcd into $CACHE/kubernetes"
  rm -rf "$CACHE/kubernetes"
  micromamba create -q -y -p "$CACHE/kubernetes" -c conda-forge kubernetes-helm kubernetes-server kubernetes-client etcd
}

start_api_server() {
  local token api=https://10.88.0.1:6443
  make_pod_network
  token=$(openssl rand -hex 16)
  echo "$token,test,test,system:masters" >tokens.csv
  openssl genrsa -out accounts.key 2048 2>/dev/null
  "$kubernetes_tools/etcd" --data-dir etcd --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 >etcd.out 2>&1 &
  "$kubernetes_tools/kube-apiserver" --etcd-servers http://127.0.0.1:2379 --cert-dir certificates --token-auth-file tokens.csv \
    --bind-address 10.88.0.1 --advertise-address 10.88.0.1 --service-cluster-ip-range 10.89.0.0/24 --authorization-mode RBAC \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key --service-account-issuer "$api" \
    --feature-gates PodTopologyLabelsAdmission=true >api-server.out 2>&1 &
  install -m 600 /dev/stdin kubeconfig <<YAML
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "$api", certificate-authority: certificates/apiserver.crt}}]
users: [{name: test, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: test, namespace: streams}}]
current-context: test
YAML
  eventually kubectl get --raw /readyz
  kubectl create namespace streams >/dev/null
  kubectl label namespace streams pod-security.kubernetes.io/{warn,enforce}=restricted >/dev/null
}

# Call it after start_api_server.
start_machines() {
  local alone=(--kubeconfig kubeconfig --secure-port 0 --leader-elect=false) number
  local controllers=statefulset,job,disruption,garbagecollector,serviceaccount,root-ca-cert-publisher
  "$kubernetes_tools/kube-controller-manager" "${alone[@]}" --root-ca-file certificates/apiserver.crt \
    --controllers "$controllers,persistentvolume-binder,pvc-protection,resourcequota,endpointslice" >controllers.out 2>&1 &
  "$kubernetes_tools/kube-scheduler" "${alone[@]}" >scheduler.out 2>&1 &
  {
    for number in {1..4}; do describe_machine "machine-$number"; done
    for number in {1..6}; do describe_disk "disk-$number"; done
  } | kubectl create -f - >/dev/null
  kubectl taint nodes --all node.kubernetes.io/not-ready- >/dev/null
  eventually kubectl get configmap kube-root-ca.crt
  unpack_pod_image
  make_pod_devices
  /usr/bin/python3 -Bu "$here/kubelet" >kubelet.log 2>&1 &
}

# A machine has memory for one of Gregor's nodes and the Jobs. All machines share one kubelet.
describe_machine() {
  cat <<YAML
---
apiVersion: v1
kind: Node
metadata:
  name: $1
  labels:
    kubernetes.io/hostname: $1
status:
  allocatable:
    cpu: 2
    memory: 3Gi
    pods: 20
  addresses:
    - type: InternalIP
      address: 10.88.0.1
  daemonEndpoints:
    kubeletEndpoint:
      Port: 10250
YAML
}

# Any machine can mount it, like a disk of a cloud.
describe_disk() {
  cat <<YAML
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: $1
spec:
  accessModes: [ReadWriteOnce]
  capacity:
    storage: 50Gi
  hostPath:
    path: $PWD/disks/$1
YAML
}

# start_load_balancer SERVICE PORT gives the Service an address, here that of the machines.
start_load_balancer() {
  /usr/bin/python3 -Bu "$here/kubelet/balancer.py" "$@" >balancer.log 2>&1 &
}

# outside COMMAND... runs where only the names in the file outside-hosts resolve.
outside() {
  # shellcheck disable=SC2016 # for the inner shell
  unshare --mount sh -c 'mount --bind outside-hosts /etc/hosts && exec "$@"' - "$@"
}

kubectl() {
  env -i HOME="$PWD" "$kubernetes_tools/kubectl" --kubeconfig kubeconfig "$@"
}

helm() {
  env -i HOME="$PWD" "$kubernetes_tools/helm" --kubeconfig kubeconfig "$@"
}

# store ARGUMENT... is `kubectl create`, which may also replace the object.
store() {
  kubectl create "$@" --dry-run=client -o json | kubectl apply --server-side -f - >/dev/null
}

# of_nodes FILTER prints that field of each node's pod, on one line.
of_nodes() {
  kubectl get pods -l app.kubernetes.io/name=gregor -o json | jq -r "[.items[] | $1] | join(\" \")"
}

# nodes_have FILTER VALUES
nodes_have() {
  [[ $(of_nodes "$1") == "$2" ]]
}

# machine_of ARGUMENT... takes the name or the selector of a pod.
machine_of() {
  kubectl get pod "$@" -o 'jsonpath={..spec.nodeName}'
}

home_of() {
  echo "$PWD/disks/$(kubectl get pvc "home-$1" -o 'jsonpath={.spec.volumeName}')"
}

# on POD COMMAND... sends a command to the node's shell, through its volume.
on() {
  JAVA_HOME=$PWD/image/opt/java image/opt/gregor/bin/gregor shell --home "$(home_of "$1")" "${@:2}"
}

# job_says JOB PATTERN looks at the Job's present pod.
job_says() {
  local log
  log=$(kubectl logs "job/$1") && grep -qE -- "$2" <<<"$log"
}
