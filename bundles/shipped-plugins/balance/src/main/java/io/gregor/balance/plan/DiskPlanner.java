package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Evens out the bytes of one broker's open log directories. Owned by the planning thread. */
final class DiskPlanner {
    private final Layout.Broker broker;
    private final Spread<Layout.Partition> spread;
    private final List<Spread<Layout.Partition>.Item> items = new ArrayList<>();
    private final long[] capacityBytes;

    DiskPlanner(Layout.Broker broker, Map<TopicPartition, Layout.Partition> partitions, Spread.Tolerance tolerance) {
        this.broker = broker;
        List<Layout.Disk> disks = broker.disks();
        spread = new Spread<>(disks.size(), bin -> disks.get(bin).isOpen(), tolerance, this::mayMove);
        capacityBytes = new long[disks.size()];
        for (int bin = 0; bin < disks.size(); bin++) {
            for (TopicPartition name : disks.get(bin).partitions()) {
                Layout.Partition partition = partitions.get(name);
                if (partition != null && partition.replicas().contains(broker.id())) {
                    items.add(spread.add(partition, partition.sizeBytes(), bin));
                }
            }
            capacityBytes[bin] = spread.weight(bin) + disks.get(bin).roomBytes();
        }
    }

    private boolean mayMove(Spread<Layout.Partition>.Item item, int to) {
        return !item.value.isPinned() && spread.weight(to) + item.weight < capacityBytes[to];
    }

    List<Move> plan() {
        spread.evenWeights();
        return items.stream()
                .filter(item -> !broker.disks().get(item.bin).partitions().contains(item.value.name()))
                .map(item -> new Move(
                        item.value,
                        List.of(broker.id()),
                        broker.disks().get(item.bin).path()))
                .toList();
    }
}
