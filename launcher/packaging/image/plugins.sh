# shellcheck shell=bash disable=SC2154
# Sourced by the image's `gregor`: keeps deploy/ equal to the mounted plugins and the chosen ones of the distribution.
# A node runs only plugins that nobody else can change, which is not true of a mounted folder. So it gets copies.

copy_plugins() {
  local deploy=$GREGOR_HOME/deploy list=$GREGOR_HOME/mounted-plugins name names=() before=() plugin plugins=(/mnt/shared/plugins/*)
  [[ -w $GREGOR_HOME ]] || fail "home=$GREGOR_HOME is not writable by uid=$EUID; mount a volume there that this user owns"
  (umask go-w && mkdir -p "$deploy")
  # Kubernetes makes a volume writable for the pod's fsGroup when it mounts it.
  [[ ! -O $deploy ]] || find "$deploy" ! -type l -perm /022 -exec chmod go-w {} +
  [[ ! -r $mounted/shipped-plugins ]] || read -r -d '' -a names <"$mounted/shipped-plugins" || true
  for name in "${names[@]}"; do
    [[ $name != */* && -f $dist/plugins/$name.jar ]] ||
      fail "plugin=$name is not in the image; choose from $(basename -s .jar "$dist"/plugins/*.jar | tr '\n' ' ')($mounted/shipped-plugins)"
    plugins+=("$dist/plugins/$name.jar")
  done

  [[ ! -e $list ]] || mapfile -d '' before <"$list"
  for plugin in "${plugins[@]}"; do
    printf '%s\0' "${plugin##*/}" >>"$list"
    copy_plugin "$plugin" "$deploy/${plugin##*/}"
  done
  for name in "${before[@]}"; do
    if [[ $(printf '/%s/' "${plugins[@]##*/}") != *"/$name/"* ]]; then
      rm -rf -- "${deploy:?}/${name:?}"
      echo "plugin=$name removed" >&2
    fi
  done
  for plugin in "${plugins[@]}"; do printf '%s\0' "${plugin##*/}"; done >"$list"
}

# copy_plugin FROM TO leaves an equal one alone, since a running node would replace it.
copy_plugin() {
  local part=$GREGOR_HOME/mounted-plugin.part
  ! diff -rq "$1" "$2" >/dev/null 2>&1 || return 0
  rm -rf "$part"
  cp -RL --no-preserve=mode "$1" "$part" || fail "plugin=$1 cannot be copied; let uid=$EUID read it"
  chmod -R go-w "$part"
  [[ -f $part && -f $2 ]] || rm -rf -- "$2"
  mv -T "$part" "$2"
  echo "plugin=${1##*/} copied" >&2
}
