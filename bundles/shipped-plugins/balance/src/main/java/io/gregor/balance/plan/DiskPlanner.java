package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Moves replicas between the log directories of one broker. A bin is the index of a disk. Owned by the planning thread. */
final class DiskPlanner {
    private final Layout.Broker broker;
    private final Goal goal;
    private final Bins<Layout.Partition> bins;
    private final List<Bins.Item<Layout.Partition>> items = new ArrayList<>();
    private final long[] capacityBytes;

    /** Only bytes count here, so each partition stands for a topic of its own. */
    DiskPlanner(Layout.Broker broker, Map<TopicPartition, Layout.Partition> partitions, Goal goal) {
        this.broker = broker;
        this.goal = goal;
        List<Layout.Disk> disks = broker.disks();
        bins = new Bins<>(
                disks.size(),
                bin -> disks.get(bin).isOpen() && !disks.get(bin).path().equals(goal.disk()),
                this::fits);
        capacityBytes = new long[disks.size()];
        for (int bin = 0; bin < disks.size(); bin++) {
            for (TopicPartition name : disks.get(bin).partitions()) {
                Layout.Partition partition = partitions.get(name);
                if (partition != null && partition.replicas().contains(broker.id())) {
                    items.add(bins.add(partition, name.toString(), items.size(), partition.sizeBytes(), bin));
                }
            }
            capacityBytes[bin] = bins.weight(bin) + disks.get(bin).roomBytes();
        }
        items.removeIf(item -> item.value.isPinned());
    }

    private boolean fits(Bins.Item<Layout.Partition> item, int to) {
        return bins.weight(to) + item.weight < capacityBytes[to];
    }

    /** Evens out the bytes of the open disks. */
    List<Move> even() {
        items.stream().filter(item -> goal.balances(item.value)).forEach(bins::release);
        Weights<Layout.Partition> weights = new Weights<>(bins, ReplicaPlanner.BYTES);
        weights.setDues(bin -> 0);
        if (weights.isSkewed()) {
            weights.even((from, to) -> true);
        }
        return moves(false);
    }

    /** Moves what fits from the goal's disk to the others, the largest first. */
    List<Move> empty() {
        items.stream()
                .filter(item -> goal.evicts(broker, item.value))
                .sorted(Comparator.reverseOrder())
                .forEach(item -> bins.open.stream()
                        .filter(bin -> fits(item, bin))
                        .min(Comparator.comparingLong(bins::weight).thenComparingInt(bins::count))
                        .ifPresent(bin -> bins.move(item, bin)));
        return moves(true);
    }

    private List<Move> moves(boolean areRequired) {
        return items.stream()
                .filter(item -> !broker.disks().get(item.bin).partitions().contains(item.value.name()))
                .map(item -> new Move(
                        item.value,
                        List.of(broker.id()),
                        broker.disks().get(item.bin).path(),
                        areRequired))
                .toList();
    }
}
