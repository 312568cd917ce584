# shellcheck shell=bash
# Sourced by .ci/run: runs its stages, and prints their times and the slowest test classes when it ends.

stage_times=$PWD/target/stage-times.tsv
class_times=$PWD/itest/target/class-times.tsv # ClassTimes writes it

begin_stages() {
  mkdir -p target
  rm -f "$class_times"
  : >"$stage_times"
  trap print_times EXIT
}

# stage NAME COMMAND...: notes the command's time and whether it has passed. A failure does not end the run.
stage() {
  local begin=$SECONDS status result=passed
  echo "=== $1"
  # Runs the command in a subshell that ends at its first error. Written as "COMMAND || ...", it would ignore "set -e".
  set +e
  (
    set -e
    "${@:2}"
  )
  status=$?
  set -e
  ((status == 0)) || result=FAILED
  printf '%s\t%d\t%s\n' "$1" $((SECONDS - begin)) $result >>"$stage_times"
}

# beside COMMAND...: runs the command in the background. await_beside prints its output.
beside() {
  "$@" >target/beside.log 2>&1 &
  beside_job=$!
}

await_beside() {
  wait "$beside_job"
  cat target/beside.log
}

stop_after_failure() {
  ! grep -q 'FAILED$' "$stage_times" || exit 1
}

print_times() {
  if [[ -s $class_times ]]; then
    printf '\n%-48s %7s %7s %7s\n' 'SLOWEST CLASSES' SECONDS CPU STARTS
    # The base and a part can each run some tests of a class.
    awk -F'\t' '{ seconds[$1] += $2; cpu[$1] += $3; starts[$1] += $4 }
      END { for (class in seconds) printf "%-48s %7d %7d %7d\n", class, seconds[class], cpu[class], starts[class] }' \
      "$class_times" | sort -k2,2nr | sed -n 1,30p
  fi
  printf '\n%-48s %7s\n' STAGE SECONDS
  awk -F'\t' '{ printf "%-48s %7d  %s\n", $1, $2, $3 }' "$stage_times"
  printf '%-48s %7d\n' 'the whole run; some stages run side by side' $SECONDS
}
