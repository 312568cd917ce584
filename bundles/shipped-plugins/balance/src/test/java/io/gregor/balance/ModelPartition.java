package io.gregor.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.cluster.ClusterMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** A partition of the simulation, with the rules of Kafka's controller for its reassignment. Owned by the test's thread. */
final class ModelPartition {
    /** A replica's log, and the future log that it may fill on another disk. */
    static final class Log {
        String disk;
        long bytes;
        String futureDisk = "";
        long futureBytes;

        Log(String disk, long bytes) {
            this.disk = disk;
            this.bytes = bytes;
        }
    }

    final TopicPartition name;
    final long sizeBytes;
    final Map<Integer, Log> logs = new HashMap<>();
    final List<Integer> isr;
    List<Integer> replicas;
    List<Integer> adding = List.of();
    List<Integer> removing = List.of();
    int leader;

    private final Map<Integer, ModelBroker> brokers;
    private int lastLeader;

    ModelPartition(TopicPartition name, long sizeBytes, List<Integer> replicas, Map<Integer, ModelBroker> brokers) {
        this.name = name;
        this.sizeBytes = sizeBytes;
        this.replicas = replicas;
        this.brokers = brokers;
        isr = new ArrayList<>(replicas);
        leader = replicas.get(0);
        replicas.forEach(id -> logs.put(id, new Log(brokers.get(id).diskForNewLog(), sizeBytes)));
    }

    boolean isReassigning() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    boolean isOnFailedDisk(int id) {
        return logs.containsKey(id) && brokers.get(id).failedDisks.contains(logs.get(id).disk);
    }

    private boolean isAlive(int id) {
        return brokers.get(id).runs() && !isOnFailedDisk(id);
    }

    /** Elects, lets each replica copy up to these bytes, and returns whether the metadata has changed. */
    boolean advance(ToLongFunction<Integer> bytesOfBroker, long diskBytes) {
        boolean hasChanged = isr.removeIf(id -> !isAlive(id));
        if (leader < 0 && isAlive(lastLeader)) {
            hasChanged = isr.add(lastLeader);
        }
        keepLeader();
        for (int id : replicas) {
            if (leader >= 0 && isAlive(id) && !isr.contains(id)) {
                Log log = logs.computeIfAbsent(
                        id, first -> new Log(brokers.get(id).diskForNewLog(), 0));
                log.bytes = Math.min(sizeBytes, log.bytes + bytesOfBroker.applyAsLong(id));
                hasChanged |= log.bytes == sizeBytes && isr.add(id);
            }
        }
        logs.forEach((id, log) -> {
            if (!log.futureDisk.isEmpty() && brokers.get(id).runs()) {
                boolean hasFailed =
                        isOnFailedDisk(id) || brokers.get(id).failedDisks.contains(log.futureDisk);
                log.futureBytes += diskBytes;
                if (hasFailed || log.futureBytes >= log.bytes) {
                    log.disk = hasFailed ? log.disk : log.futureDisk;
                    log.futureDisk = "";
                }
            }
        });
        complete();
        return hasChanged;
    }

    void reassign(List<Integer> target) {
        if (target.stream().map(brokers::get).anyMatch(broker -> !broker.isRegistered || broker.isCordoned())) {
            throw Errors.INVALID_REPLICA_ASSIGNMENT.exception();
        }
        assertThat(target).doesNotHaveDuplicates();
        if (isReassigning()) {
            assertThat(target).as("a new target of %s", name).hasSameElementsAs(without(replicas, removing));
        } else {
            adding = without(target, replicas);
            removing = without(replicas, target);
        }
        replicas = Stream.concat(target.stream(), removing.stream()).toList();
        complete();
    }

    /** It refuses nothing that would lose records, as with unclean elections enabled. */
    void cancel() {
        if (!isReassigning()) {
            throw Errors.NO_REASSIGNMENT_IN_PROGRESS.exception();
        }
        assertThat(leader).as("the leader of %s at a cancel", name).isNotNegative();
        endOn(without(replicas, adding), isr.size());
    }

    private void complete() {
        if (isReassigning() && isr.containsAll(adding)) {
            List<Integer> target = without(replicas, removing);
            if (adding.size() >= removing.size() || isr.containsAll(target)) {
                endOn(target, without(isr, adding).size());
            }
        }
    }

    private void endOn(List<Integer> target, int liveBefore) {
        replicas = target;
        adding = List.of();
        removing = List.of();
        isr.retainAll(target);
        logs.keySet().retainAll(target);
        assertThat(isr.size())
                .as("live replicas of %s", name)
                .isGreaterThanOrEqualTo(Math.min(liveBefore, target.size()));
        keepLeader();
    }

    private void keepLeader() {
        if (!isr.contains(leader)) {
            lastLeader = leader < 0 ? lastLeader : leader;
            leader = replicas.stream().filter(isr::contains).findFirst().orElse(-1);
        }
    }

    void electPreferred() {
        leader = isr.contains(replicas.get(0)) ? replicas.get(0) : leader;
    }

    ClusterMetadata.Partition described() {
        return new ClusterMetadata.Partition(name.partition(), leader, 0, replicas, List.copyOf(isr), adding, removing);
    }

    private static List<Integer> without(List<Integer> all, List<Integer> some) {
        return all.stream().filter(id -> !some.contains(id)).toList();
    }

    @Override
    public String toString() {
        return name + " " + described();
    }
}
