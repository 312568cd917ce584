# shellcheck shell=bash disable=SC2034 # the variables are for the script that sources this
# Sourced by the scripts beside it: a temporary folder, and processes that end with the script.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
dist=${GREGOR_DIST:-$root/launcher/target/gregor}
port=${FIRST_PORT:-$((20000 + RANDOM % 10000))} # below the ephemeral port range
bootstrap=127.0.0.1:$port
target=127.0.0.1:$((port + 2))
folder=$(mktemp -d)

stop_all() {
  local running
  mapfile -t running < <(jobs -p)
  ((${#running[@]} == 0)) || kill "${running[@]}" 2>/dev/null || true
  wait
}
trap 'stop_all; rm -rf "$folder"' EXIT

fail() { # MESSAGE [LOG]
  echo "$1" >&2
  [[ -z ${2:-} ]] || tail -20 "$2" >&2
  exit 1
}

await() { # WHAT LOG COMMAND...
  local what=$1 log=$2 deadline=$((SECONDS + 300))
  shift 2
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || fail "waited 5 minutes for $what" "$log"
    sleep 1
  done
}

settings() { # DATA_DIRECTORY
  cat <<SETTINGS
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:$((port + 1))
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://$bootstrap,CONTROLLER://127.0.0.1:$((port + 1))
log.dirs=$1
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
share.coordinator.state.topic.replication.factor=1
share.coordinator.state.topic.min.isr=1
group.initial.rebalance.delay.ms=0
SETTINGS
}

# Sets node, the process id.
start_gregor() {
  [[ -x $dist/bin/gregor ]] || fail "no distribution in $dist; run mvn package -DskipTests"
  settings "$folder/gregor-data" >"$folder/gregor.properties"
  echo "gregor.http.listeners=http://$target" >>"$folder/gregor.properties"
  "$dist/bin/gregor" format -t "$("$dist/bin/gregor" format random-uuid)" -c "$folder/gregor.properties" \
    >"$folder/gregor.log" 2>&1 || fail "Gregor's directory is not formatted" "$folder/gregor.log"
  "$dist/bin/gregor" start "$folder/gregor.properties" --home "$folder/home" >"$folder/gregor.log" 2>&1 &
  node=$!
  await Gregor "$folder/gregor.log" curl -fsS "http://$target/readyz"
}

# Runs a source file of this folder with Kafka's clients.
client=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dslf4j.internal.verbosity=ERROR
  -cp "$(printf '%s:' "$dist"/bundles/10/engine-*.jar "$dist"/lib/slf4j-api-*.jar)")
