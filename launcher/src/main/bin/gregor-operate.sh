# shellcheck shell=bash
# Sourced by bin/gregor: the commands that operate a running node.

status_usage() {
  cat <<'TEXT'
usage: gregor status [--home DIR] [--wait [SECONDS]]

Prints whether the node on this home runs and is ready, as /readyz does.

  --wait [SECONDS]  waits until the node is ready or has ended (default: without a limit)

exit status:
  0    ready
  1    the node has failed or was killed
  3    no node runs
  4    unknown: a wrong argument, or no permission
  150  the node runs but is not ready

examples:
  gregor status --home /tmp/node1
  gregor start & gregor status --wait 120
TEXT
}

drain_usage() {
  cat <<'TEXT'
usage: gregor drain [--home DIR] [--when-safe [--timeout SECONDS]] [--delay SECONDS] [--no-stop] [--dry-run]

Takes the node out of service: /readyz fails, leaders move to other brokers, each connection
is closed after its last response, and the node stops.

  --when-safe      first waits until the stop costs neither min ISR nor the quorum; with --dry-run,
                   the exit status tells whether that is so now
  --timeout SECONDS
                   gives up that wait, and leaves the node as it is (default: never)
  --delay SECONDS  serves on for this long after /readyz fails, for load balancers (default: 0)
  --no-stop        leaves the stop to a supervisor, as in a preStop hook
  --dry-run        only counts the partitions that would move, go offline or go under min ISR

example:
  gregor drain --home /tmp/node1 --delay 5
TEXT
}

reload_usage() {
  cat <<'TEXT'
usage: gregor reload [--home DIR] [--dry-run]

Has the node read its configuration file and logback.xml again. It applies the keys that can
change live, all or none, and names those that need a restart.

  --dry-run  validates the configuration file's changes without applying them

example:
  gregor reload --home /tmp/node1
TEXT
}

console_usage() {
  cat <<'TEXT'
usage: gregor console [--home DIR] [ARGUMENT]...

Prints the address of the node's console in the browser, with a token that logs you in.
The arguments are those of the shell's command; see gregor shell console:open --help.

example:
  gregor console --home /tmp/node1
TEXT
}

wants_help() {
  local argument
  for argument in "$@"; do
    [[ $argument != --help && $argument != -h ]] || return 0
  done
  return 1
}

require_node() {
  require_access
  [[ -n $(running_pid) ]] || fail "no node runs on home=$home"
}

status() {
  if wants_help "$@"; then status_usage && return; fi
  # Both fail with status 1, which here would mean that the node has failed.
  (take_home "$@" && require_access) || exit 4
  take_home "$@"
  local words=${rest[*]:-} limit=0 waiting='^--wait([ =]([0-9]{1,9}))?$'
  if [[ $words =~ $waiting ]]; then
    limit=$((10#${BASH_REMATCH[2]:-999999999}))
  elif [[ -n $words ]]; then
    fail "argument not understood: $words; see gregor status --help" 4
  fi
  local pid has_run='' state shown='' deadline=$((SECONDS + limit)) start_deadline=$((SECONDS + 15))
  while :; do
    pid=$(running_pid)
    if [[ -n $pid ]]; then
      has_run=true
      ask_state
      [[ $state != ready ]] || exit 0
      ((SECONDS < deadline)) || exit 150
    elif [[ -n $has_run ]] || ((SECONDS >= deadline || SECONDS >= start_deadline)); then
      report_no_node
    fi
    sleep 0.5
  done
}

# Sets state, and prints each new one. A node that hangs must not hang the caller.
ask_state() {
  if [[ ! -S $home/run/gregor.sock ]]; then
    show_state "starting or stopping: its shell is not open"
    return
  fi
  local line client wait=
  ((deadline - SECONDS < 10)) || wait=--wait
  exec 3< <(shell --home "$home" node:status $wait 2>/dev/null)
  client=$!
  state=
  while IFS= read -r -t 20 line <&3; do show_state "$line"; done
  exec 3<&-
  ! is_alive "$client" || kill "$client" 2>/dev/null || true
  [[ -n $state ]] || show_state "not ready: its shell does not answer"
}

show_state() {
  state=$1
  [[ $state == "$shown" ]] || echo "$state (pid=$pid home=$home)"
  shown=$state
}

# A clean stop empties the lock file.
report_no_node() {
  if [[ -s $home/run/failure ]]; then
    echo "failed: $(<"$home/run/failure") (home=$home)"
    exit 1
  elif [[ -s $home/run/gregor.lock ]]; then
    echo "dead: the process ended without stopping the node (home=$home)"
    exit 1
  fi
  echo "not running (home=$home)"
  exit 3
}

# await_safety SECONDS. The wait is here and not in the node, so that Ctrl-C ends it.
await_safety() {
  local answer shown='' deadline=$((SECONDS + $1))
  until answer=$(shell --home "$home" node:spare 2>&1); do
    require_node
    [[ $answer != unknown\ command* ]] || fail "the running release lacks --when-safe" 2
    ((SECONDS < deadline)) || fail "not drained: $answer"
    [[ $answer == "$shown" ]] || echo "waiting: $answer"
    shown=$answer
    sleep 2
  done
  echo "$answer"
}

drain() {
  if wants_help "$@"; then drain_usage && return; fi
  take_home "$@"
  local words=() stops=true result=0 when_safe='' limit='' is_dry_run=''
  set -- ${rest[@]+"${rest[@]}"}
  while (($#)); do
    case $1 in
      --no-stop) stops= ;;
      --dry-run) stops='' is_dry_run=true words+=("$1") ;;
      --when-safe) when_safe=true ;;
      --timeout=*) limit=${1#*=} ;;
      --timeout) limit=${2:-none} && shift $(($# > 1)) ;;
      *) words+=("$1") ;;
    esac
    shift
  done
  [[ -z $limit || (-n $when_safe && $limit =~ ^[0-9]{1,9}$) ]] ||
    fail "--timeout=$limit must be a number of seconds, and needs --when-safe" 2
  require_node
  [[ -z $is_dry_run ]] || limit=0
  [[ -z $when_safe ]] || await_safety $((10#${limit:-999999999}))
  [[ -z $stops ]] || trap 'fail "the drain goes on in the node; finish it with gregor stop" 130' INT
  (shell --home "$home" node:drain ${words[@]+"${words[@]}"}) || result=$?
  trap - INT
  [[ -n $stops && $result != 2 ]] || exit "$result"
  ((result == 0)) || note "the drain is incomplete; the node stops all the same, with controlled shutdown"
  stop --home "$home"
  echo stopped
  exit "$result"
}

reload() {
  if wants_help "$@"; then reload_usage && return; fi
  take_home "$@"
  require_node
  shell --home "$home" config:reload ${rest[@]+"${rest[@]}"}
}

console() {
  if wants_help "$@"; then console_usage && return; fi
  take_home "$@"
  require_node
  shell --home "$home" console:open ${rest[@]+"${rest[@]}"}
}
