# shellcheck shell=bash
# Sourced by bin/gregor: builds and deploys a plugin whenever its author saves.

watch_usage() {
  cat <<'TEXT'
usage: gregor watch [PROJECT|JAR] [--home DIR]

Deploys a plugin now and after each change, and prints its state, until Ctrl-C. The previous
version serves on if the build fails or the new one is broken. Run it as the node's user.

  PROJECT  a folder with pom.xml and src/, which mvnd or else mvn builds without tests
           (default: the current folder)
  JAR      a jar that something else builds

examples:
  gregor watch --home /tmp/node1
  gregor watch build/libs/masking.jar
TEXT
}

watch() {
  if wants_help "$@"; then watch_usage && return; fi
  take_home "$@"
  local given=${rest[0]:-.} folder sources seen='' now before=''
  [[ ${#rest[@]} -le 1 && $given != -* ]] || fail "argument not understood: ${rest[*]}; see gregor watch --help" 2
  given=$(canonical "$given")
  if [[ -f $given/pom.xml ]]; then
    folder=$given sources=("$given"/{pom.xml,bnd.bnd,.mvn,src/main})
  elif [[ -f $given && $given == *.jar ]]; then
    folder=${given%/*}/ sources=("$given")
  else
    fail "path=$given must be a folder with a pom.xml, or a jar" 2
  fi
  require_node
  [[ -O $home/deploy ]] || fail "permission denied: directory=$home/deploy is not yours; run gregor watch as the node's user"
  umask 022
  echo "watching $given"
  while :; do
    now=$(find -L "${sources[@]}" -type f ! -name '.*' ! -name '*~' -exec cksum {} + 2>/dev/null || true)
    # Two equal readings, so that a file is not taken while it is written.
    if [[ -n $now && $now == "$before" && $now != "$seen" ]]; then
      seen=$now SECONDS=0
      require_own "$folder" -prune
      require_own "${sources[@]}"
      if [[ -d $given ]]; then build_and_deploy "$given"; else deploy_jar "$given"; fi
    fi
    before=$now
    sleep 0.2
  done
}

# The node checks only the copy in deploy/. The user's private group may write, as with a umask of 002.
require_own() {
  local open private=()
  [[ $(id -gn) != "$(id -un)" ]] || private=(! -group "$(id -g)")
  open=$(find -L "$@" ! -type l \( ! -user "$EUID" -o -perm -002 -o -perm -020 ${private[@]+"${private[@]}"} \) -print 2>/dev/null || true)
  [[ -z $open ]] || fail "other users can change path=${open%%$'\n'*}; watch a copy that only you can write to"
}

build_and_deploy() {
  local maven jar newest=''
  maven=$(command -v mvnd || command -v mvn) || fail "mvn is not on the PATH; install Maven, or watch a jar"
  echo building
  if ! MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" "$maven" -q -B -nsu -f "$1/pom.xml" package -Dmaven.test.skip; then
    note "the build has failed; nothing is deployed"
    return
  fi
  for jar in "$1"/target/*.jar; do
    [[ $jar =~ -(sources|javadoc|tests)\.jar$ || ! $jar -nt $newest ]] || newest=$jar
  done
  [[ -n $newest ]] || fail "the build has left no jar in directory=$1/target; give the path of the jar"
  require_own "$1/target"
  deploy_jar "$newest"
}

last_deployment() {
  grep -F '"source":"deploy"' "$home/changes.jsonl" 2>/dev/null | tail -n 1 || true
}

deploy_jar() {
  local name=${1##*/} last deadline=$((SECONDS + 15))
  if ! cmp -s "$1" "$home/deploy/$name"; then
    last=$(last_deployment)
    cat "$1" >"$home/deploy/.$name.tmp" || return 0
    mv -f "$home/deploy/.$name.tmp" "$home/deploy/$name"
    while [[ $(last_deployment) == "$last" ]] && ((SECONDS < deadline)); do sleep 0.1; done
  fi
  echo "after $SECONDS s:"
  (shell --home "$home" plugin:list "file=$name") || true
}
