# shellcheck shell=sh disable=SC2034 # the variables are for the script that sources this
# Sourced by node: answers --help, compiles if a source has changed, and sets root, target, class_path and
# kafka_libs.

case " $* " in
  *' --help '* | *' -h '*) usage && exit ;;
esac
root=$(cd "$(dirname "$0")/../.." && pwd)
target=$root/itest/benchmarks/target
case " $* " in
  *' --kafka-libs '* | *' --targets gregor '* | *' --stop '*) kafka_libs= ;;
  *) kafka_libs=$("$root/itest/kafka-libs") ;;
esac
if [ ! -f "$target/classpath" ] ||
  [ -n "$(find "$root/pom.xml" "$target/../pom.xml" "$target/../src/main" -newer "$target/classpath")" ]; then
  rm -f "$target/classpath"
  (cd "$root" && mvn -q -B -pl itest/benchmarks compile dependency:build-classpath \
    -Dmdep.outputFile=target/classpath -Dmdep.includeScope=test >&2)
fi
class_path=$target/classes:$(cat "$target/classpath")
