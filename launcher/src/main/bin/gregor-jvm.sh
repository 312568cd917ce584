# shellcheck shell=bash disable=SC2154 # bin/gregor sets dist and home
# Sourced by bin/gregor: finds Java, and derives the JVM's options from the environment.

# The variables that every JVM reads by itself.
java_variables=(JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS)

# Kafka's codecs and BoringSSL use native code and Unsafe. Without these options, the JVM warns of that.
library_options=(--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED)

# Sets java, java_home, java_release (identifies the exact build) and java_version (the feature number). Starts a JVM
# only if the JDK has no release file.
find_java() {
  case $OSTYPE in
    msys* | cygwin*) fail "OSTYPE=$OSTYPE is Windows, where Gregor does not run; use WSL or the container image" ;;
  esac
  if [[ -n ${JAVA_HOME:-} ]]; then
    java=$JAVA_HOME/bin/java
    [[ -x $java ]] || fail "JAVA_HOME=$JAVA_HOME has no bin/java; set it to a Java 25 or newer"
  else
    java=$(command -v java) || fail "java is not on the PATH; install Java 25 or newer, or set JAVA_HOME"
  fi
  java_home=$(installation_of "$java")
  local release=$java_home/release
  [[ -r $release ]] && java_release=$(<"$release")
  if [[ ${java_release:-} =~ (^|$'\n')JAVA_VERSION=\"([0-9]+) ]]; then
    java_version=${BASH_REMATCH[2]}
  else
    java_release=$("$java" -version 2>&1)
    [[ $java_release =~ version\ \"([0-9]+) ]] || fail "$java -version is not understood: $java_release"
    java_version=${BASH_REMATCH[1]}
  fi
  ((java_version >= 25)) || fail "$java is Java $java_version; install Java 25 or newer, and set JAVA_HOME to it"
  [[ $dist != *:* ]] || fail "distribution=$dist has a colon, which separates Java's class path; move it"
  use_utf8
}

# The class path of the process, without wildcards: a class data archive requires the identical class path.
lib_path() {
  local jar path=
  for jar in "$dist"/lib/*.jar; do
    path+=${path:+:}$jar
  done
  echo "$path"
}

# A node's class path also has the bundles that no update replaces, because the class archive serves them best there.
# The engine comes first. It has most of the classes, and without an archive the JVM searches the jars in turn for each.
node_path() {
  printf '%s:' "$dist"/bundles/{10,01,05,20}/*.jar
  lib_path
}

# Java decodes paths and arguments by the locale, and as ASCII if a part of the locale is not installed.
use_utf8() {
  if ! command -v locale >/dev/null; then
    export LC_ALL=C.UTF-8
    return
  fi
  case $(locale charmap 2>&1) in
    '' | *ANSI_X3* | *ASCII* | *locale*) ;;
    *) return 0 ;;
  esac
  local name
  for name in C.UTF-8 en_US.UTF-8 $(locale -a 2>/dev/null | grep -iE 'utf-?8'); do
    if [[ $(env LC_ALL="$name" locale charmap 2>/dev/null) == UTF-8 ]]; then
      export LC_ALL=$name
      return
    fi
  done
  [[ -z $(printf %s "$home$dist" | LC_ALL=C tr -d ' -~') ]] ||
    fail "home=$home or distribution=$dist is not ASCII, and no UTF-8 locale is installed; install one, or use ASCII paths"
}

operators_options() {
  printf '%s ' "${GREGOR_HEAP_OPTS:-${KAFKA_HEAP_OPTS:-}}" "${KAFKA_JVM_PERFORMANCE_OPTS:-}" "${KAFKA_GC_LOG_OPTS:-}" \
    "${KAFKA_JMX_OPTS:-}" "${KAFKA_OPTS:-}" "${GREGOR_OPTS:-}"
}

# Fails if this Java refuses one of the node's JVM options. Adds the node's security properties to options, so that
# `gregor check` allows the same cipher suites as the node.
check_options() {
  local given option flags=() manager=-Djava.security.manager=disallow
  given="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} $(operators_options) ${_JAVA_OPTIONS:-}"
  set -f
  for option in $given; do
    case $option in
      -Djava.security.properties=*) options+=("$option") ;;
      -Djava.security.manager | -Djava.security.manager=*) manager=$option ;;
      -XX:Flags=* | -XX:VMOptionsFile=* | -Xlog* | -cp | -classpath | -p) ;; # these open files, or take the next word
      -[Xa-z]*) flags+=("$option") ;;
    esac
  done
  set +f
  [[ $manager == *=disallow ]] || refuse_option "$manager needs a security manager"
  ((${#flags[@]} == 0)) || is_given '-XX:[+]IgnoreUnrecognizedVMOptions' || check_flags "${flags[@]}"
}

# Fails if Java refuses one of these flags. A made-up last flag ends the JVM once it has read the others, so it takes
# neither the node's memory nor its ports and files.
# All flags are unlocked, because a file of options may do that for the node.
check_flags() {
  local refusal end=EndOfOptions
  refusal=$(
    unset "${java_variables[@]}"
    "$java" -XX:+Unlock{Diagnostic,Experimental}VMOptions "$@" "-XX:+$end" 2>&1 | grep -m 1 -E "VM option '|^Unrecognized option|^Invalid|no longer a supported"
  ) || true
  [[ -z $refusal || $refusal == *"'$end'"* ]] || refuse_option "$refusal"
}

refuse_option() {
  fail "Java $java_version refuses an option of the node: $1; correct it in KAFKA_OPTS, GREGOR_OPTS or the variable that has it"
}

# Sets options for the JVM of a node. The operator's options come last, so they win.
node_options() {
  local own
  own=$(operators_options)
  local given="$own ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
  options=(-Djava.awt.headless=true "-Djava.io.tmpdir=$home/run/tmp" "-Dgregor.home=$home" "-Dgregor.dist=$dist")
  [[ -z ${GREGOR_INSTALLED:-} ]] || options+=("-Dgregor.installed=$GREGOR_INSTALLED")
  is_given '-Xms|-XX:Initial(RAM|HeapSize)' || options+=(-Xms64m)
  is_given '-Xm[sx]|-XX:(Initial|Max)(RAM|HeapSize)' || options+=(-Xmx1g)
  # The young generation of so small a heap would fill twenty times during the start.
  is_given '-Xm[sxn]|-XX:((Initial|Max)(RAM|HeapSize)|[A-Za-z1]*New(Size|Ratio))' || options+=(-XX:NewSize=48m)
  if [[ -z ${KAFKA_JVM_PERFORMANCE_OPTS:-} ]] && ! is_given '-XX:[+]Use(Serial|Parallel|Z|Shenandoah)GC'; then
    options+=(-XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:+ExplicitGCInvokesConcurrent)
    if is_given '-Xms|-XX:Initial(RAM|HeapSize)|-XX:InitiatingHeap'; then
      options+=(-XX:InitiatingHeapOccupancyPercent=35)
    else
      # G1 keeps a heap that grows on demand up to 60 % full. At Kafka's 35 %, it would keep starting marking cycles.
      options+=(-XX:InitiatingHeapOccupancyPercent=60 -XX:-G1UseAdaptiveIHOP)
    fi
  fi
  options+=("${library_options[@]}")
  spare_compilers
  use_class_archive
  open_jmx_port
  report_unused_variables
  set -f
  # shellcheck disable=SC2206 # a list of options
  options+=($own)
  set +f
}

# With the JVM's defaults, the compilers take half of a start, mostly for the framework and for the parts of the JDK that
# it calls. Gregor's, Kafka's and plugins' code keeps its thresholds, as do the JDK's sockets and ciphers.
spare_compilers() {
  ! is_given '-XX:(Tier[34]|C1|CompileThreshold|CompileCommand|-TieredCompilation|CompilationMode)' || return 0
  options+=(-XX:C1MaxInlineSize=10 -XX:Tier3BackEdgeThreshold=5000 -XX:CompileCommand=quiet)
  local prefix framework=(org.apache.felix. org.osgi. io.gregor.launcher.)
  for prefix in "${framework[@]}" java.{lang,util,text}. jdk.internal. sun.{invoke,util}. javax.management. com.sun.{jmx,org}.; do
    options+=("-XX:CompileCommand=CompileThresholdScaling,$prefix*::*,4.0")
  done
  # At this limit, C2 gives a method up at once and leaves it to C1. The command "exclude" would also keep it from C1.
  for prefix in "${framework[@]}" jdk.internal.classfile. sun.invoke. java.lang.invoke.MethodType; do
    options+=("-XX:CompileCommand=MaxNodeLimit,$prefix*::*,1")
  done
}

# Whether one of the operator's options begins with this regular expression.
is_given() {
  local pattern="[[:space:]\"']($1)"
  [[ " $given" =~ $pattern ]]
}

# A JVM that is asked to record classes exits if it has an agent, or cannot map the JDK's own archive. A file of
# options may contain anything.
allows_class_archive() {
  [[ -r $java_home/lib/server/classes.jsa ]] &&
    ! is_given '-javaagent|-agentlib|-agentpath|-Xrun|@|-XX:(VMOptionsFile|Flags)=' &&
    ! is_given '-Xshare|-Xverify|-Xbootclasspath|--(patch|limit|upgrade)-module|-Djava.system.class.loader' &&
    ! is_given '-XX:[+-]?[A-Za-z]*(Shared(Archive|Spaces)|Archive|AOT|UseCompressed|Compact|ObjectAlignment)'
}

# Adds the JVM options that use the class archive, or that request one if it is missing and lib/ is writable. Its name
# is a checksum of the Java version, the directory and the jars, so a stale archive is never used.
use_class_archive() {
  allows_class_archive || return 0
  local jars=("$dist"/lib/*.jar "$dist"/bundles/*/*.jar) facts print archive
  facts=$(stat -c '%n %s %Y' "${jars[@]}" 2>/dev/null || stat -f '%N %z %m' "${jars[@]}" 2>/dev/null) || return 0
  print=$(printf '%s\n' "$java_release $dist" "$facts" | { cksum || md5sum; } 2>/dev/null) || return 0
  archive=$dist/lib/classes-${print%% *}.jsa
  if [[ -r $archive ]] && ! has_end_mark "$archive"; then
    if ! rm -f "$archive" 2>/dev/null; then
      note "the class archive is cut off, so the node starts more slowly without it; delete file=$archive"
      return 0
    fi
    note "the class archive is cut off, and is written again at the next stop: file=$archive"
  fi
  if [[ -r $archive ]]; then
    options+=("-XX:SharedArchiveFile=$archive" -Xshare:auto '-Xlog:cds*=off')
  elif [[ -w $dist/lib ]] && { verifies_classes || is_given -Dgregor.class.archive.unverified=true; }; then
    options+=(-XX:+RecordDynamicDumpInfo '-Xlog:cds*=off' "-Dgregor.class.archive=$archive")
  fi
}

# Whether an archive ends as ClassArchive has written it. The JVM crashes on one that is cut off.
has_end_mark() {
  [[ $(tail -c 15 "$1" | LC_ALL=C tr -d '\0') == 'end of classes' ]]
}

# An archive of unverified classes would be nearly useless to every later JVM that verifies.
verifies_classes() {
  ! is_given '-noverify|-XX:-BytecodeVerificationRemote' || is_given '-XX:[+]BytecodeVerificationRemote'
}

# A JMX client can run code in the node. So the port is local unless the operator configures the access to it, and then
# the JVM's defaults apply: a password and TLS.
open_jmx_port() {
  local name=JMX_PORT jmx=-Dcom.sun.management.jmxremote digits='^[1-9][0-9]{0,4}$'
  [[ -n ${JMX_PORT:-} ]] || name=KAFKA_JMX_PORT
  local port=${!name:-}
  if [[ -z $port ]] || is_given "$jmx.port="; then
    return 0
  fi
  [[ $port =~ $digits && $port -le 65535 ]] || fail "$name=$port must be a port from 1 to 65535 (environment)"
  options+=("$jmx.port=$port")
  is_given "$jmx.rmi.port=" || options+=("$jmx.rmi.port=$port")
  if ! is_given "$jmx.(host|authenticate|password|access|login|ssl|registry)|-Dcom.sun.management.config.file"; then
    if (: <>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then
      fail "$name=$port is in use; stop the process that listens there, or choose another port (environment)" 1
    fi
    options+=("$jmx.host=127.0.0.1" "$jmx.authenticate=false" "$jmx.ssl=false" -Djava.rmi.server.hostname=127.0.0.1)
    note "$name=$port listens on 127.0.0.1 only, without a password; KAFKA_JMX_OPTS changes that, see docs/operate/run.md"
  fi
}

# Names the variables of Kafka's scripts that have no effect here. Their values may be secret.
report_unused_variables() {
  unused KAFKA_LOG4J_OPTS "edit $dist/config/logback.xml"
  unused LOG_DIR "the logs are in $home/logs"
  unused CLASSPATH "put plugins into $home/deploy"
  unused KAFKA_DEBUG "put -agentlib:jdwp=... into KAFKA_OPTS"
  unused EXTRA_ARGS "put JVM options into KAFKA_OPTS"
  unused KAFKA_JMX_HOSTNAME "put -Djava.rmi.server.hostname=HOST into KAFKA_JMX_OPTS"
}

unused() {
  [[ -z ${!1:-} ]] || note "$1 is set but not used; $2"
}

# Unsets the variables that would start the node's agents in a tool. Their ports are taken while the node runs.
drop_agents() {
  local name given
  for name in "${java_variables[@]}"; do
    given=${!name:-}
    ! is_given '-javaagent|-agentlib|-agentpath|-Xrun|@|-Dcom.sun.management' || unset "$name"
  done
}
