# shellcheck shell=bash
# Sourced by bin/gregor: updates a running node.

update_usage() {
  cat <<'TEXT'
usage: gregor update DISTRIBUTION [--home DIR] [--dry-run] [--for TIME] [--cluster [OPTION...]]

Has the running node take over a newer release: its .tar.gz, or the folder that it unpacks to.
The node lists the parts that differ, and changes all of them or none. It refuses a release
that needs a restart, unless --restart allows it, and goes back if the new code does not work.
update:show and update:undo of gregor shell name the releases and go back.

  --dry-run         only shows what would change, and how
  --for TIME        how long new handlers are watched, up to 2m (default: 5s)
  --cluster         updates all nodes: one first, this one last; all go back if one refuses or
                    does worse. Each needs DISTRIBUTION at the same path, and gregor.cluster.secret

with --cluster:
  --restart         if the release needs it, restarts one node after the other, each only when no
                    partition and no quorum suffers; see gregor start --supervise
  --yes             with --restart, accepts nodes without a supervisor and partitions that go offline
  --for TIME        how long the first node is compared with the others (default: 30s)
  --max-errors N%   how far an error rate may exceed the expected one (default: 1%)
  --max-latency Nx  the latency limit, as a multiple of the expected one (default: 2x)
  --allow-idle      goes on even if the first node has too little traffic to tell
  --skip NODE       leaves out a node, such as one that is down; repeatable

examples:
  gregor update gregor-0.1.1.tar.gz --home /tmp/node1 --dry-run
  gregor update /opt/gregor-0.3.0 --cluster --restart
TEXT
}

update() {
  if wants_help "$@"; then update_usage && return; fi
  take_home "$@"
  local argument previous='' words=() has_distribution=''
  for argument in ${rest[@]+"${rest[@]}"}; do
    if [[ $argument != -* && ! $previous =~ ^(--for|--max-errors|--max-latency|--skip|-o|--output)$ ]]; then
      has_distribution=true
      [[ $argument == /* ]] || argument=$PWD/$argument
    fi
    words+=("$argument")
    previous=$argument
  done
  [[ -n $has_distribution ]] || fail "DISTRIBUTION is missing; see gregor update --help" 2
  require_node
  shell --home "$home" update:apply "${words[@]}"
}
