package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.List;

/** A partition with its replicas as planned so far. A bin is the index of a broker. Owned by the planning thread. */
final class Placement {
    final Layout.Partition partition;
    final int number;
    final List<Bins.Item<Placement>> items = new ArrayList<>();

    /** Whether the plan may give it other replicas or another leader. */
    boolean mayChange;

    /** Whether the goal demands other replicas. */
    boolean isRequired;

    /** The rack of each bin. */
    private final int[] racks;

    Placement(Layout.Partition partition, int number, int[] racks) {
        this.partition = partition;
        this.number = number;
        this.racks = racks;
    }

    String topic() {
        return partition.name().topic();
    }

    boolean isOn(int bin) {
        for (int index = 0; index < items.size(); index++) {
            if (items.get(index).bin == bin) {
                return true;
            }
        }
        return false;
    }

    int inRackOf(int bin) {
        int count = 0;
        for (int index = 0; index < items.size(); index++) {
            count += racks[items.get(index).bin] == racks[bin] ? 1 : 0;
        }
        return count;
    }

    /** Whether a move leaves the replicas in at least as many racks. */
    boolean keepsRacks(int from, int to) {
        return racks[to] == racks[from] || inRackOf(to) < inRackOf(from);
    }

    boolean sharesARack() {
        return items.stream().anyMatch(item -> inRackOf(item.bin) > 1);
    }

    long rackCount() {
        return items.stream().mapToInt(item -> racks[item.bin]).distinct().count();
    }
}
