#!/usr/bin/env bash
# Stands in for the launchers of Kafka's distribution, and runs the class that belongs to the name it is called by.
# KAFKA_JAVA is the Java command with its options, KAFKA_LIBS has the jars, and the working directory is the node's.
set -euo pipefail

read -ra java <<<"$KAFKA_JAVA"
java+=(-cp "$KAFKA_LIBS/*")
quiet=-Dorg.apache.logging.log4j.simplelog.level=ERROR

# The first tool writes an archive of its classes, from which later ones start.
tool() {
  local archive=${0%/*}/tools.jsa option=ArchiveClassesAtExit
  [[ ! -e $archive ]] || option=SharedArchiveFile
  exec "${java[@]}" "$quiet" "-XX:$option=$archive" "$@"
}

case "${0##*/} $1" in
  'kafka-server-start.sh -daemon')
    nohup "${java[@]}" kafka.Kafka "$2" >>kafka.log 2>&1 </dev/null &
    echo $! >node.pid
    ;;
  "kafka-server-stop.sh --node-id=$ID") kill -s TERM "$(cat node.pid)" ;;
  kafka-storage.sh*) exec "${java[@]}" "$quiet" kafka.tools.StorageTool "$@" ;;
  kafka-configs.sh*) tool org.apache.kafka.tools.ConfigCommand "$@" ;;
  kafka-topics.sh*) tool org.apache.kafka.tools.TopicCommand "$@" ;;
  kafka-leader-election.sh*) tool org.apache.kafka.tools.LeaderElectionCommand "$@" ;;
  kafka-metadata-quorum.sh*) tool org.apache.kafka.tools.MetadataQuorumCommand "$@" ;;
  *)
    echo "command not understood: ${0##*/} $1; add it to kafka-script.sh" >&2
    exit 2
    ;;
esac
