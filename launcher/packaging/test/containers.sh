# shellcheck shell=bash disable=SC2154,SC2034
# Sourced by run: starts the image's file system as a container engine would, with the user, the environment and the
# command of the image's configuration. Each container is a host on a bridge, and its node is its first process.

declare -A addresses=() pids=()

unpack_image() {
  local layer
  mkdir tar image
  tar -xf "$packages/gregor-image.tar" -C tar
  for layer in $(jq -r '.[0].Layers[]' tar/manifest.json); do
    tar -xzpf "tar/$layer" --numeric-owner --warning=no-unknown-keyword -C image
  done
  local config
  config=tar/$(jq -r '.[0].Config' tar/manifest.json)
  mapfile -t image_variables < <(jq -r '.config.Env[]' "$config")
  mapfile -t image_command < <(jq -r '(.config.Entrypoint // []) + .config.Cmd | .[]' "$config")
  user=$(jq -r .config.User "$config")
  image_name=$(jq -r '.[0].RepoTags[0]' tar/manifest.json)
  directory=$(jq -r .config.WorkingDir "$config")

  ip link add bridge0 type bridge
  ip address add 10.88.0.1/24 dev bridge0
  ip link set bridge0 up
  echo '127.0.0.1 localhost' >hosts
  mount --bind hosts /etc/hosts
}

# create NAME [ALIAS]
create() {
  local number=$((${#addresses[@]} + 2))
  addresses[$1]=10.88.0.$number
  echo "${addresses[$1]} ${2:-} $1" >>hosts
  ip netns add "$1"
  ip link add "veth$number" type veth peer name eth0 netns "$1"
  ip link set "veth$number" master bridge0 up
  ip -n "$1" address add "${addresses[$1]}/24" dev eth0
  ip -n "$1" link set eth0 up
  ip -n "$1" link set lo up
  overlay "$PWD/image" "$1"
  touch "$1/etc/hosts"
  mount --bind hosts "$1/etc/hosts"
}

# run NAME [VARIABLE=VALUE]... runs the array $command, else the image's, in the foreground.
run() {
  # shellcheck disable=SC2016
  nsenter "--net=/run/netns/$1" unshare --uts sh -c 'hostname "$0" && exec "$@"' "$1" \
    setpriv --no-new-privs env -i "${image_variables[@]}" "GREGOR_OPTS=$quick_jvm" "${@:2}" \
    /usr/bin/unshare --pid --fork --mount-proc "--root=$PWD/$1" "--wd=$directory" "--setuid=${user%:*}" "--setgid=${user#*:}" \
    "${command[@]:-${image_command[@]}}"
}

start() {
  run "$@" >>"$1.log" 2>&1 &
  pids[$1]=$!
  printf '%s\0' "${@:2}" >"$1.variables"
}

# The first process of a container
first_process() {
  local pid=${pids[$1]}
  until [[ $(grep NSpid "/proc/$pid/status") =~ [0-9]+[[:space:]]+1$ ]]; do
    pid=$(<"/proc/$pid/task/$pid/children") pid=${pid%% *}
    [[ -n $pid ]] || fail "container=$1 has no process"
  done
  echo "$pid"
}

# inside NAME COMMAND... is `docker exec`.
inside() {
  local variables
  mapfile -d '' variables < <(grep -z . "$1.variables")
  env -i "${image_variables[@]}" "${variables[@]}" /usr/bin/nsenter --target "$(first_process "$1")" --net --pid --uts --mount \
    --root --wd "--setuid=${user%:*}" "--setgid=${user#*:}" "${@:2}"
}

# on_terminal NAME COMMAND... is `docker exec -it`.
on_terminal() {
  local state
  state=$(declare -p pids image_variables user && declare -f inside first_process fail)
  SHELL=$BASH script --quiet --return --command "$state; inside $1 env TERM=xterm ${*:2}" /dev/null
}

is_ready() {
  kill -0 "${pids[$1]}" || return 0
  nsenter "--net=/run/netns/$1" curl --noproxy '*' --silent --fail --max-time 30 http://127.0.0.1:9404/readyz
}

await_ready() {
  local name
  for name; do
    eventually is_ready "$name"
    kill -0 "${pids[$name]}" || fail "container=$name has ended: $(grep ^gregor "$name.log")"
  done
}

stop() {
  kill -TERM "$(first_process "$1")"
  ends_cleanly "${pids[$1]}"
}

# Lets kcat reach this container as localhost, as published ports do.
publish() {
  kcat=(nsenter "--net=/run/netns/$1" timeout 120 kcat "${@:2}")
}

has_no_warning() {
  ! grep -E 'WARN|ERROR|^gregor:' "$1.log" | grep -v 'Performing controller activation' || fail "container=$1 has warnings"
}

# The end of the namespace would kill them too, but `time` would then miss their CPU time.
kill_containers() {
  local name
  for name in "${!pids[@]}"; do
    kill -KILL "$(first_process "$name")"
    wait "${pids[$name]}" || true
  done 2>/dev/null
}
