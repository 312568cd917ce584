# shellcheck shell=bash disable=SC2154
# Sourced by run: the life of the Debian package on a clean Debian, which has systemd but does not boot it.

as_root() {
  chroot debian env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive "$@"
}

install_deb() {
  as_root apt-get install -q -y --allow-downgrades "/srv/gregor_$1_all.deb"
}

unit_value() {
  sed -n "s/^$1=-\?//p" debian/lib/systemd/system/gregor.service
}

# unit KEY runs that command of the unit, with the unit's user, umask and view of the file system.
unit() {
  # shellcheck disable=SC2046 # the command's words
  chroot service env -i --chdir "$(unit_value WorkingDirectory)" PATH=/usr/sbin:/usr/bin "$(unit_value Environment)" \
    setpriv --reuid "$(unit_value User)" --regid "$(unit_value Group)" --init-groups --no-new-privs --bounding-set -all \
    sh -c "umask $(unit_value UMask) && exec \"\$@\"" sh $(unit_value "$1")
}

# Does what ProtectSystem=strict and PrivateTmp do.
mount_service_view() {
  local path
  mkdir service
  mount --rbind debian service
  for path in "var/lib/$(unit_value StateDirectory)" "var/log/$(unit_value LogsDirectory)"; do
    mount --bind "debian/$path" "service/$path"
  done
  mount -t tmpfs tmpfs service/tmp
  mount -o remount,bind,ro service
}

start_service() {
  unit ExecStart >>service.log 2>&1 &
  service=$!
  prints ^ready unit ExecStartPost
  prints ready http http://127.0.0.1:9404/readyz
}

stop_service() {
  unit ExecStop >>stop.log
  kill -TERM "$(node_pid)"
  ends_cleanly "$service"
}

node_pid() {
  cat debian/var/lib/gregor/run/gregor.lock
}

runs_release() {
  prints "^-Dgregor.dist=/usr/lib/gregor/releases/$1-" tr '\0' '\n' <"/proc/$(node_pid)/cmdline"
}

check_deb() {
  overlay "$CACHE/clean-root" debian
  mount -t proc proc debian/proc
  echo '127.0.0.1 localhost' "$HOSTNAME" >debian/etc/hosts
  mkdir -p debian/srv
  cp "$packages"/gregor_0~test?_all.deb debian/srv
  deb_installs
  deb_serves
  deb_updates
  deb_leaves
}

deb_installs() {
  step "installs, and starts nothing"
  prints 'systemctl enable --now gregor' install_deb 0~test1
  equal '' "$(as_root systemd-analyze verify --man=no gregor.service 2>&1)"
  prints 'exposure level for gregor.service: 1\.' as_root systemd-analyze security --offline=true /lib/systemd/system/gregor.service
  refuses disabled as_root systemctl is-enabled gregor
  prints 'multi-user.target.wants' as_root systemctl enable gregor
  equal 'root gregor 640' "$(as_root stat -c '%U %G %a' /etc/gregor/server.properties)"
  prints gregor as_root bash -c '. /usr/share/bash-completion/completions/gregor && complete -p gregor'
  refuses /var/lib/gregor as_root gregor status

  step "formats as the service's user when root asks"
  echo "GREGOR_OPTS='$quick_jvm -Dfrom.default=yes'" >>debian/etc/default/gregor
  echo node.id=7 >>debian/etc/gregor/server.properties
  prints Formatting as_root env --chdir /root gregor format -t q1Sh-9_ISia_zwGINzRvyQ
  equal '' "$(as_root find /var/lib/gregor ! -user gregor)"
}

deb_serves() {
  step "fails the start of the unit if the node refuses its file"
  mount_service_view
  echo num.io.thread=6 >>debian/etc/gregor/server.properties
  unit ExecStart >>refused.log 2>&1 &
  refuses 'did you mean num.io.threads' unit ExecStartPost
  sed -i '$d' debian/etc/gregor/server.properties

  step "starts with the unit's command, on loopback only"
  start_service
  prints ready as_root gregor status
  prints '/lib/classes-.*jsa' cat "/proc/$(node_pid)/maps"
  equal '' "$(ss -Hltn | grep -vF 127.0.0.1)"
  prints 'broker 7 at' "${kcat[@]}" -b 127.0.0.1:9092 -L
  prints from.default=yes tr '\0' '\n' <"/proc/$(node_pid)/cmdline"
  [[ -s debian/var/log/gregor/server.log ]] || fail "no log in /var/log/gregor"
  refuses 'permission denied.*sudo -u gregor' as_root setpriv --reuid nobody --regid nogroup --clear-groups gregor shell listener:list
  produce 127.0.0.1:9092 first
  has_records 127.0.0.1:9092 first
  prints '^kafka_server_.*greetings' http http://127.0.0.1:9404/metrics
  prints http://127.0.0.1:9404/ as_root gregor console

  step "reloads"
  echo num.io.threads=6 >>debian/etc/gregor/server.properties
  prints num.io.threads unit ExecReload
  prints '^value +6' as_root gregor shell config:show num.io.threads
}

deb_updates() {
  step "updates, while the node keeps its jars"
  prints 'still runs release 0~test1' install_deb 0~test2
  runs_release 0~test1
  equal '' "$(find "/proc/$(node_pid)/fd" -lname '*/usr/lib/gregor/*deleted*')"
  as_root install -o gregor -m 644 /usr/share/doc/gregor/examples/example-echo.jar /var/lib/gregor/deploy
  eventually has_echo_plugin
  produce 127.0.0.1:9092 second
  # shellcheck disable=SC2016 # Perl, which reads the configuration as needrestart does
  equal 0 "$(as_root perl -e 'our %nrconf; do "/etc/needrestart/needrestart.conf";
    print $nrconf{override_rc}{$_} for grep { "gregor.service" =~ /$_/ } keys %{$nrconf{override_rc}}')"

  step "restarts by cluster:restart, with the status that the unit starts again"
  local status=0 restarting
  prints 'restarted: nodes=7' as_root gregor shell cluster:restart --yes &
  restarting=$!
  wait "$service" || status=$?
  equal "$(unit_value RestartForceExitStatus)" "$status"
  start_service
  wait "$restarting"
  runs_release 0~test2
  produce 127.0.0.1:9092 third

  step "goes back"
  prints 'still runs release 0~test2' install_deb 0~test1
  stop_service
  start_service
  runs_release 0~test1
  has_records 127.0.0.1:9092 first second third
  prints '^value +6' as_root gregor shell config:show num.io.threads
}

has_echo_plugin() {
  grep -q 'plugin serves.*example-echo' debian/var/log/gregor/server.log
}

deb_leaves() {
  step "is not removed under a running node, and keeps the data when it is purged"
  refuses 'still runs: pid=' as_root dpkg --remove gregor
  stop_service
  prints Removing as_root dpkg --remove gregor
  [[ ! -e debian/usr/lib/gregor && -e debian/etc/gregor/server.properties ]] || fail "the program is left, or its configuration is gone"
  prints '/var/lib/gregor.* are kept' as_root dpkg --purge gregor
  equal '' "$(find debian/etc debian/usr -name '*gregor*')"
  [[ -s debian/var/lib/gregor/data/greetings-0/00000000000000000000.log ]] || fail "the records are gone"
}
