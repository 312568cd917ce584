package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Places the replicas, then their leaders, then their disks. A bin is the index of a broker. Owned by the planning thread. */
public final class Planner {
    private static final Spread.Tolerance BYTES = new Spread.Tolerance(0.05, 1024 * 1024);
    private static final Spread.Tolerance TRAFFIC = new Spread.Tolerance(0.15, 512 * 1024);

    private final List<Layout.Broker> brokers;
    private final Goal goal;
    private final Map<Integer, Integer> bins = new HashMap<>();
    private final int[] racks;
    private final long[] capacityBytes;
    private final List<Integer> open;
    private final long openRacks;
    private final Spread<Placed> replicas;
    private final List<Placed> all = new ArrayList<>();

    /** A partition with its replicas as planned so far. */
    private final class Placed {
        final Layout.Partition partition;
        final List<Spread<Placed>.Item> items = new ArrayList<>();

        Placed(Layout.Partition partition) {
            this.partition = partition;
        }

        boolean isOn(int bin) {
            for (var item : items) {
                if (item.bin == bin) {
                    return true;
                }
            }
            return false;
        }

        int inRackOf(int bin) {
            int count = 0;
            for (var item : items) {
                count += racks[item.bin] == racks[bin] ? 1 : 0;
            }
            return count;
        }

        boolean wasOn(int bin) {
            return partition.replicas().contains(brokers.get(bin).id());
        }

        boolean hasChanged() {
            return items.size() != partition.replicas().size()
                    || !items.stream().allMatch(item -> wasOn(item.bin));
        }
    }

    private Planner(Layout layout, Goal goal) {
        this.goal = goal;
        brokers = layout.brokers();
        brokers.forEach(broker -> bins.put(broker.id(), bins.size()));
        List<String> names = brokers.stream().map(Layout.Broker::rack).toList();
        racks = names.stream().mapToInt(names::indexOf).toArray();
        open = IntStream.range(0, brokers.size())
                .filter(bin -> brokers.get(bin).takesReplicas())
                .boxed()
                .toList();
        openRacks = open.stream().map(names::get).distinct().count();
        replicas = new Spread<>(brokers.size(), open::contains, BYTES, this::mayMove);
        for (Layout.Partition partition : layout.partitions()) {
            Placed placed = new Placed(partition);
            partition.replicas().forEach(id -> placed.items.add(replicas.add(placed, partition.sizeBytes(), bin(id))));
            all.add(placed);
        }
        capacityBytes = IntStream.range(0, brokers.size())
                .mapToLong(bin -> replicas.weight(bin) + brokers.get(bin).roomBytes())
                .toArray();
    }

    /**
     * Returns the moves. Disks are planned only once no replica changes its broker, which picks a disk itself.
     *
     * @throws IllegalArgumentException if a partition finds too few brokers
     */
    public static List<Move> plan(Layout layout, Goal goal) {
        Planner planner = new Planner(layout, goal);
        planner.placeReplicas();
        List<Move> moves = planner.placeLeaders();
        if (goal.kind() == Goal.Kind.BALANCE
                && moves.stream().allMatch(move -> move.receivers().isEmpty())) {
            Map<TopicPartition, Layout.Partition> byName = new HashMap<>();
            layout.partitions().forEach(partition -> byName.put(partition.name(), partition));
            layout.brokers().forEach(broker -> moves.addAll(placeOnDisks(broker, byName)));
        }
        return moves;
    }

    private int bin(int brokerId) {
        return Objects.requireNonNull(bins.get(brokerId));
    }

    private boolean isBalance() {
        return goal.kind() == Goal.Kind.BALANCE;
    }

    private void placeReplicas() {
        all.stream()
                .filter(placed -> !placed.partition.isPinned())
                .sorted(Comparator.comparingLong(placed -> -placed.partition.sizeBytes()))
                .forEach(this::meetRules);
        replicas.even(all.stream().anyMatch(Placed::hasChanged), bin -> racks[bin]);
    }

    private void meetRules(Placed placed) {
        int factor = goal.factorOf(placed.partition);
        List.copyOf(placed.items).stream()
                .filter(item -> goal.empties(brokers.get(item.bin)))
                .forEach(this::drop);
        while (placed.items.size() > factor) {
            drop(mostExpendable(placed));
        }
        while (placed.items.size() < factor) {
            int bin = bestBin(placed)
                    .orElseThrow(
                            () -> new IllegalArgumentException(
                                    "a partition needs replicas=" + factor
                                            + ", but too few brokers are up, uncordoned and have room; add one, or see topic:list and topic:replicas"));
            placed.items.add(replicas.add(placed, placed.partition.sizeBytes(), bin));
        }
        while (isBalance() && openRacks > 1) {
            var crowded = mostExpendable(placed);
            int sharing = placed.inRackOf(crowded.bin);
            Optional<Integer> better =
                    sharing < 2 ? Optional.empty() : bestBin(placed).filter(bin -> placed.inRackOf(bin) + 1 < sharing);
            if (better.isEmpty()) {
                return;
            }
            replicas.move(crowded, better.get());
        }
    }

    private void drop(Spread<Placed>.Item item) {
        item.value.items.remove(item);
        replicas.remove(item);
    }

    private Spread<Placed>.Item mostExpendable(Placed placed) {
        Comparator<Integer> order = Comparator.<Integer, Boolean>comparing(
                        bin -> brokers.get(bin).isLeaving())
                .thenComparingInt(placed::inRackOf)
                .thenComparing(replicas.emptiestFirst());
        return Collections.max(placed.items, Comparator.comparing(item -> item.bin, order));
    }

    private Optional<Integer> bestBin(Placed placed) {
        return open.stream()
                .filter(bin -> fits(placed, bin))
                .min(Comparator.comparingInt(placed::inRackOf).thenComparing(replicas.emptiestFirst()));
    }

    private boolean fits(Placed placed, int bin) {
        return !placed.isOn(bin) && replicas.weight(bin) + placed.partition.sizeBytes() < capacityBytes[bin];
    }

    private boolean mayMove(Spread<Placed>.Item item, int to) {
        Placed placed = item.value;
        return !placed.partition.isPinned()
                && (isBalance() || !placed.wasOn(item.bin))
                && (racks[to] == racks[item.bin] || placed.inRackOf(to) < placed.inRackOf(item.bin))
                && fits(placed, to);
    }

    private boolean mayLead(int bin) {
        Layout.Broker broker = brokers.get(bin);
        return !broker.isDemoted() && !broker.isLeaving() && !broker.disks().isEmpty();
    }

    private boolean isTouched(Placed placed) {
        return !placed.partition.isPinned()
                && (isBalance()
                        || placed.hasChanged()
                        || placed.items.stream()
                                .anyMatch(item -> brokers.get(item.bin).isDemoted()));
    }

    private List<Move> placeLeaders() {
        Spread<Placed> leaders = new Spread<>(
                brokers.size(),
                this::mayLead,
                TRAFFIC,
                (item, to) -> item.value.isOn(to) && mayChangeLeader(item.value));
        List<Spread<Placed>.Item> chosen = new ArrayList<>();
        for (Placed placed : all) {
            int bin = placed.items.stream()
                    .map(item -> item.bin)
                    .filter(this::mayLead)
                    .findFirst()
                    .orElse(placed.items.get(0).bin);
            chosen.add(leaders.add(placed, placed.partition.bytesPerSecond(), bin));
        }
        leaders.even(false, bin -> "");
        List<Move> moves = new ArrayList<>();
        for (var leader : chosen) {
            Layout.Partition before = leader.value.partition;
            List<Integer> after = leader.value.items.stream()
                    .map(item -> item.bin)
                    .sorted(Comparator.comparingInt(
                            bin -> bin == leader.bin ? 0 : brokers.get(bin).isDemoted() ? 2 : 1))
                    .map(bin -> brokers.get(bin).id())
                    .toList();
            if (isTouched(leader.value) && (!after.equals(before.replicas()) || after.get(0) != before.leader())) {
                moves.add(new Move(before, after, ""));
            }
        }
        return moves;
    }

    private boolean mayChangeLeader(Placed placed) {
        return !placed.partition.isPinned()
                && (isBalance() || placed.hasChanged() || !mayLead(placed.items.get(0).bin));
    }

    private static List<Move> placeOnDisks(Layout.Broker broker, Map<TopicPartition, Layout.Partition> partitions) {
        return broker.disks().size() < 2 ? List.of() : new DiskPlanner(broker, partitions, BYTES).plan();
    }
}
