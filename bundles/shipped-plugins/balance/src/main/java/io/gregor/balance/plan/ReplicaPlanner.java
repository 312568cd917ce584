package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Chooses the brokers of each partition: first what the goal demands, and then what evens them out. A bin is the index of
 * a broker. Owned by the planning thread.
 *
 * <p>A broker that is down and not leaving keeps its share, so that its restart causes no moves that must be undone. The
 * order holds back the moves that need it. A required move takes it only if no running broker will do.
 */
final class ReplicaPlanner {
    static final Weights.Tolerance BYTES = new Weights.Tolerance(0.05, 1024 * 1024);

    private final List<Layout.Broker> brokers;
    private final Goal goal;
    private final Map<Integer, Integer> binOfId = new HashMap<>();
    private final int[] racks;
    private final long[] capacityBytes;
    private final long[] largestBytes;
    private final List<Integer> takers;
    private final boolean hasRacks;
    private final Bins<Placement> bins;
    private final List<Placement> all = new ArrayList<>();
    private final Map<TopicPartition, Obstacle> obstacles = new HashMap<>();

    ReplicaPlanner(Layout layout, Goal goal) {
        this.goal = goal;
        brokers = layout.brokers();
        brokers.forEach(broker -> binOfId.put(broker.id(), binOfId.size()));
        List<String> names = brokers.stream().map(Layout.Broker::rack).toList();
        racks = names.stream().mapToInt(names::indexOf).toArray();
        takers = IntStream.range(0, brokers.size())
                .filter(bin ->
                        brokers.get(bin).takesReplicas() && brokers.get(bin).id() != goal.brokerId())
                .boxed()
                .toList();
        hasRacks = takers.stream().map(names::get).distinct().count() > 1;
        bins = new Bins<>(
                brokers.size(), bin -> takers.contains(bin) && !brokers.get(bin).hasFailedDisk(), this::mayMove);
        for (Layout.Partition partition : layout.partitions()) {
            Placement placed = new Placement(partition, all.size(), racks);
            reset(placed);
            all.add(placed);
        }
        capacityBytes = new long[brokers.size()];
        largestBytes = new long[brokers.size()];
        for (int bin : takers) {
            Layout.Broker broker = brokers.get(bin);
            capacityBytes[bin] = broker.isUp() ? bins.weight(bin) + broker.roomBytes() : Long.MAX_VALUE;
            largestBytes[bin] = broker.isUp() ? Layout.Disk.leastRoomBytes(broker.disks()) : Long.MAX_VALUE;
        }
    }

    /** Places all partitions but those that have a move already. The endangered ones get the room first, then the large. */
    List<Placement> place(Set<TopicPartition> planned) {
        Map<Boolean, List<Placement>> byDanger = all.stream()
                .filter(placed -> !planned.contains(placed.partition.name()))
                .sorted(Comparator.comparingLong(placed -> -placed.partition.sizeBytes()))
                .collect(Collectors.partitioningBy(placed -> placed.partition.isUnderReplicated()));
        byDanger.getOrDefault(true, List.of()).forEach(this::meetGoal);
        byDanger.getOrDefault(false, List.of()).forEach(this::meetGoal);
        new Spread<>(bins, BYTES, racks, (item, to) -> item.value.keepsRacks(item.bin, to), this::isLastToStay)
                .even(all.stream().anyMatch(this::hasChanged));
        return all;
    }

    Map<TopicPartition, Obstacle> obstacles() {
        return obstacles;
    }

    private void meetGoal(Placement placed) {
        Layout.Partition partition = placed.partition;
        placed.isRequired = goal.factorOf(partition) != partition.replicas().size()
                || Stream.concat(partition.replicas().stream(), partition.removing().stream())
                        .anyMatch(id -> goal.evicts(brokers.get(bin(id)), partition));
        if (placed.isRequired) {
            replace(placed).ifPresent(obstacle -> obstacles.put(partition.name(), obstacle));
            placed.mayChange = hasChanged(placed);
        } else if (goal.balances(partition) && !partition.isPinned()) {
            placed.mayChange = cordoned(placed).isEmpty();
            if (!placed.mayChange) {
                obstacles.put(partition.name(), Obstacle.cordoned(Obstacle.Kind.WARNING, cordoned(placed)));
            }
        }
        if (placed.mayChange) {
            boolean isBalanced = goal.balances(partition) && !(placed.isRequired && partition.isUnderReplicated());
            if (isBalanced && hasRacks) {
                partRacks(placed);
            }
            placed.items.stream().filter(item -> isBalanced || isNew(item)).forEach(bins::release);
        }
    }

    /** Gives a partition the replicas that the goal demands, or as many as it can. Returns what keeps it from the rest. */
    private Optional<Obstacle> replace(Placement placed) {
        Layout.Partition partition = placed.partition;
        if (partition.leader() < 0) {
            boolean mayReturn =
                    placed.items.stream().map(this::broker).anyMatch(broker -> !broker.isUp() && !broker.isLeaving());
            return Optional.of(mayReturn ? Obstacle.OFFLINE : Obstacle.LOST);
        }
        if (partition.isPinned()) {
            return Optional.of(Obstacle.MOVED_BY_OTHERS);
        }
        int factor = goal.factorOf(partition);
        long racksBefore = Math.min(factor, placed.rackCount());
        while (placed.items.size() > factor) {
            drop(Collections.max(placed.items, mostExpendableLast(placed)));
        }
        List<Bins.Item<Placement>> unwanted = placed.items.stream()
                .filter(this::isUnwanted)
                .sorted(mostExpendableLast(placed))
                .toList();
        unwanted.forEach(this::drop);
        fill(placed, factor);
        boolean isShort = placed.items.size() < factor;
        unwanted.stream().limit(factor - placed.items.size()).forEach(item -> add(placed, item.bin));
        List<Integer> cordoned = cordoned(placed);
        if (!cordoned.isEmpty() || placed.items.size() < factor) {
            reset(placed);
        }
        if (cordoned.stream().anyMatch(id -> !brokers.get(bin(id)).isLeaving() && id != goal.brokerId())) {
            return Optional.of(Obstacle.cordoned(Obstacle.Kind.LASTING, cordoned));
        }
        if (isShort) {
            return Optional.of(Obstacle.tooFewBrokers(factor));
        }
        return placed.rackCount() < racksBefore ? Optional.of(Obstacle.FEWER_RACKS) : Optional.empty();
    }

    /** No assignment may name a cordoned broker, so an endangered partition leaves that one too. */
    private boolean isUnwanted(Bins.Item<Placement> item) {
        Layout.Broker broker = broker(item);
        Layout.Partition partition = item.value.partition;
        return goal.evicts(broker, partition)
                || broker.isLeaving()
                || (broker.isCordoned() && partition.isUnderReplicated());
    }

    /** A sound partition waits for a broker in a better rack. An endangered one takes a broker that runs. */
    private void fill(Placement placed, int factor) {
        Comparator<Integer> byRack = Comparator.comparingInt(placed::inRackOf);
        Comparator<Integer> byLife =
                Comparator.comparing(bin -> !brokers.get(bin).isUp());
        Comparator<Integer> order = (placed.partition.isUnderReplicated()
                        ? byLife.thenComparing(byRack)
                        : byRack.thenComparing(byLife))
                .thenComparing(bin -> brokers.get(bin).hasFailedDisk())
                .thenComparing(emptiestFirst(placed));
        for (int missing = factor - placed.items.size(); missing > 0; missing--) {
            takers.stream()
                    .filter(bin -> fits(placed, bin)
                            && !placed.partition
                                    .replicas()
                                    .contains(brokers.get(bin).id()))
                    .min(order)
                    .ifPresent(bin -> add(placed, bin));
        }
    }

    private void partRacks(Placement placed) {
        Comparator<Integer> order = Comparator.comparingInt(placed::inRackOf).thenComparing(emptiestFirst(placed));
        while (placed.sharesARack()) {
            var crowded = Collections.max(placed.items, Comparator.comparing(item -> item.bin, order));
            int sharing = placed.inRackOf(crowded.bin);
            Optional<Integer> better = bins.open.stream()
                    .filter(bin -> placed.inRackOf(bin) + 1 < sharing && mayMove(crowded, bin))
                    .min(order);
            if (better.isEmpty()) {
                return;
            }
            bins.move(crowded, better.get());
        }
    }

    /** A cordoned broker comes last, because a move that keeps it is refused. */
    private Comparator<Bins.Item<Placement>> mostExpendableLast(Placement placed) {
        return Comparator.<Bins.Item<Placement>, Boolean>comparing(
                        item -> broker(item).isCordoned())
                .thenComparing(
                        item -> !placed.partition.isr().contains(broker(item).id()))
                .thenComparing(item -> broker(item).isLeaving())
                .thenComparingInt(item -> placed.inRackOf(item.bin))
                .thenComparing(item -> item.bin, emptiestFirst(placed));
    }

    private Comparator<Integer> emptiestFirst(Placement placed) {
        return bins.emptiestFirst(bins.topic(placed.topic()));
    }

    private boolean mayMove(Bins.Item<Placement> item, int to) {
        Placement placed = item.value;
        return placed.keepsRacks(item.bin, to)
                && fits(placed, to)
                && (!placed.isRequired || brokers.get(to).isUp());
    }

    private boolean fits(Placement placed, int bin) {
        long bytes = placed.partition.sizeBytes();
        return !placed.isOn(bin) && bytes < largestBytes[bin] && bins.weight(bin) + bytes < capacityBytes[bin];
    }

    private List<Integer> cordoned(Placement placed) {
        return placed.items.stream()
                .map(this::broker)
                .filter(Layout.Broker::isCordoned)
                .map(Layout.Broker::id)
                .toList();
    }

    private boolean hasChanged(Placement placed) {
        return placed.items.size() != placed.partition.replicas().size()
                || placed.items.stream().anyMatch(this::isNew);
    }

    /**
     * If whole partitions moved, the new brokers would share none with the old ones. Leaders could then not pass between
     * the two groups, neither in a plan nor when a broker fails.
     */
    private boolean isLastToStay(Bins.Item<Placement> item) {
        return item.value.items.size() > 1
                && item.value.items.stream().allMatch(other -> isNew(other) == (other.bin != item.bin));
    }

    private boolean isNew(Bins.Item<Placement> item) {
        return !item.value.partition.replicas().contains(broker(item).id());
    }

    /** Gives a partition the replicas that it has now. */
    private void reset(Placement placed) {
        List.copyOf(placed.items).forEach(this::drop);
        placed.partition.replicas().forEach(id -> add(placed, bin(id)));
    }

    private void add(Placement placed, int bin) {
        placed.items.add(bins.add(placed, placed.topic(), placed.number, placed.partition.sizeBytes(), bin));
    }

    private void drop(Bins.Item<Placement> item) {
        item.value.items.remove(item);
        bins.remove(item);
    }

    private Layout.Broker broker(Bins.Item<Placement> item) {
        return brokers.get(item.bin);
    }

    private int bin(int brokerId) {
        return Objects.requireNonNull(binOfId.get(brokerId));
    }
}
