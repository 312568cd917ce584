package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Evens out the number and the weight of items over bins, and moves little weight for it. It serves replicas and leaders on
 * brokers, and replicas on disks. Owned by the planning thread.
 */
final class Spread<T> {
    /** How many of a bin's lightest items are tried in exchange for a heavier one. */
    private static final int EXCHANGES = 24;

    final class Item implements Comparable<Item> {
        final T value;
        final long weight;
        int bin;

        private final int serial;

        private Item(T value, long weight, int bin, int serial) {
            this.value = value;
            this.weight = weight;
            this.bin = bin;
            this.serial = serial;
        }

        @Override
        public int compareTo(Item other) {
            return weight != other.weight ? Long.compare(weight, other.weight) : Integer.compare(serial, other.serial);
        }
    }

    /** A bin is even if its weight is within this share of its due, or within the slack. */
    record Tolerance(double share, long slack) {}

    private final List<TreeSet<Item>> bins = new ArrayList<>();
    private final long[] weights;
    private final double[] due;
    private final List<Integer> open;
    private final BiPredicate<Item, Integer> mayMove;
    private final Tolerance tolerance;
    private int serials;
    private int items;

    /** Whether light bins lack far more than heavy ones have too much, as after new bins were added. */
    private boolean isFilling;

    /** Bins are numbered from 0. Only the open ones are evened out. */
    Spread(int count, IntPredicate isOpen, Tolerance tolerance, BiPredicate<Item, Integer> mayMove) {
        IntStream.range(0, count).forEach(bin -> bins.add(new TreeSet<>()));
        weights = new long[count];
        due = new double[count];
        open = IntStream.range(0, count).filter(isOpen).boxed().toList();
        this.tolerance = tolerance;
        this.mayMove = mayMove;
    }

    /** Items of equal weight are taken in a scrambled order, so that one topic does not gather in one bin. */
    Item add(T value, long weight, int bin) {
        Item item = new Item(value, weight, bin, Integer.reverse(serials++) >>> 1);
        put(item);
        return item;
    }

    private void put(Item item) {
        bins.get(item.bin).add(item);
        weights[item.bin] += item.weight;
        items++;
    }

    void remove(Item item) {
        bins.get(item.bin).remove(item);
        weights[item.bin] -= item.weight;
        items--;
    }

    void move(Item item, int to) {
        remove(item);
        item.bin = to;
        put(item);
    }

    long weight(int bin) {
        return weights[bin];
    }

    private int count(int bin) {
        return bins.get(bin).size();
    }

    Comparator<Integer> emptiestFirst() {
        return Comparator.comparingInt(this::count).thenComparingLong(this::weight);
    }

    /**
     * Goes on until no step helps, so that a second run finds nothing. Weights are left alone within twice the tolerance,
     * unless items move anyway.
     *
     * @param group of a bin; if the rules force more items on a group, it is due more weight
     */
    void even(boolean hasMoves, IntFunction<Object> group) {
        setDues(bin -> "");
        boolean isMoving = repeat(emptiestFirst(), this::shiftCount) || hasMoves;
        do {
            IntSummaryStatistics counts = open.stream().mapToInt(this::count).summaryStatistics();
            IntFunction<Object> peers = counts.getMax() - counts.getMin() > 1 ? group : bin -> "";
            setDues(peers);
            if (isMoving || isSkewed()) {
                repeat(
                        lightestFirst(),
                        (from, to) -> shiftWeight(
                                from,
                                to,
                                count(from) > count(to) && peers.apply(from).equals(peers.apply(to))));
            }
            isMoving = repeat(emptiestFirst(), this::shiftCount);
        } while (isMoving);
    }

    /** Like {@link #even}, where the number of items does not matter. */
    void evenWeights() {
        setDues(bin -> "");
        if (isSkewed()) {
            repeat(lightestFirst(), (from, to) -> shiftWeight(from, to, true));
        }
    }

    private void setDues(IntFunction<Object> group) {
        double perItem = open.stream().mapToDouble(this::weight).sum()
                / Math.max(1, open.stream().mapToInt(this::count).sum());
        Map<Object, Double> counts =
                open.stream().collect(Collectors.groupingBy(group::apply, Collectors.averagingInt(this::count)));
        open.forEach(bin -> due[bin] = perItem * counts.getOrDefault(group.apply(bin), 0.0));
        isFilling = open.stream()
                        .mapToDouble(bin -> (surplus(bin) < 0 ? 1 : -2) * beyond(bin, 0))
                        .sum()
                > 0;
    }

    private double surplus(int bin) {
        return weights[bin] - due[bin];
    }

    private double margin(int bin) {
        return Math.max((double) tolerance.slack(), tolerance.share() * due[bin]);
    }

    private boolean isSkewed() {
        return open.stream().anyMatch(bin -> Math.abs(surplus(bin)) > 2 * margin(bin));
    }

    private Comparator<Integer> lightestFirst() {
        return Comparator.comparingDouble(this::surplus);
    }

    /** Returns whether it made any step. A pair that allows none rests until all others do. */
    private boolean repeat(Comparator<Integer> order, BiPredicate<Integer, Integer> step) {
        List<Integer> sorted = new ArrayList<>(open);
        int steps = 0;
        for (int before = -1; steps > before; ) {
            before = steps;
            BitSet resting = new BitSet();
            for (sorted.sort(order); stepOnce(sorted, resting, step); sorted.sort(order)) {
                steps++;
            }
        }
        return steps > 0;
    }

    /** Tries the pairs that are furthest apart first. */
    private boolean stepOnce(List<Integer> sorted, BitSet resting, BiPredicate<Integer, Integer> step) {
        for (int apart = sorted.size() - 1; apart > 0; apart--) {
            for (int low = 0; low + apart < sorted.size(); low++) {
                int from = sorted.get(low + apart);
                int to = sorted.get(low);
                int pair = from * bins.size() + to;
                if (!resting.get(pair) && step.test(from, to)) {
                    return true;
                }
                resting.set(pair);
            }
        }
        return false;
    }

    /** Picks an item of the weight that both bins can use, so that few exchanges are needed afterwards. */
    private boolean shiftCount(int from, int to) {
        if (count(from) - count(to) < 2) {
            return false;
        }
        double mean = (double) items / open.size();
        double spare = (surplus(from) - (isFilling ? 0 : margin(from))) / Math.max(1, count(from) - mean);
        double lack = (-surplus(to) - margin(to)) / Math.max(1, mean - count(to));
        double wanted = Math.max(0, Math.min(spare, lack));
        Optional<Item> nearest =
                around(from, wanted, to).min(Comparator.comparingDouble(item -> Math.abs(item.weight - wanted)));
        nearest.ifPresent(item -> move(item, to));
        return nearest.isPresent();
    }

    private boolean shiftWeight(int from, int to, boolean mayChangeCounts) {
        double over = surplus(from) - margin(from);
        double under = -surplus(to) - margin(to);
        double wanted = over > 0 && under > 0 ? Math.min(over, under) : Math.max(over, under);
        if (wanted <= 0) {
            return false;
        }
        if (mayChangeCounts && give(from, to, wanted, 0)) {
            return true;
        }
        for (Item back : bins.get(to).stream()
                .filter(item -> mayMove.test(item, from))
                .limit(EXCHANGES)
                .toList()) {
            if (give(from, to, wanted, back.weight)) {
                move(back, from);
                return true;
            }
        }
        return false;
    }

    /** Two items of nearly the same weight are not worth their exchange. */
    private boolean give(int from, int to, double wanted, long backWeight) {
        double least = backWeight / 8.0;
        Optional<Item> given = around(from, backWeight + Math.max(wanted, least), to)
                .filter(item -> item.weight - backWeight >= least && helps(from, to, item.weight - backWeight))
                .findFirst();
        given.ifPresent(item -> move(item, to));
        return given.isPresent();
    }

    /** It does not if the bins would only trade places. */
    private boolean helps(int from, int to, long shift) {
        return shift <= 0.9 * (surplus(from) - surplus(to))
                && beyond(from, -shift) + beyond(to, shift) < beyond(from, 0) + beyond(to, 0) - 0.5;
    }

    private double beyond(int bin, long change) {
        return Math.max(0, Math.abs(surplus(bin) + change) - margin(bin));
    }

    /** Of the items that may move: the lightest with at least this weight, then the heaviest with less. */
    private Stream<Item> around(int from, double weight, int to) {
        TreeSet<Item> all = bins.get(from);
        if (all.isEmpty()) {
            return Stream.empty();
        }
        Item mark = new Item(all.first().value, (long) Math.ceil(weight), from, -1);
        return Stream.of(all.tailSet(mark, true), all.headSet(mark, false).descendingSet())
                .flatMap(side -> first(side, to));
    }

    private Stream<Item> first(Iterable<Item> side, int to) {
        for (Item item : side) {
            if (mayMove.test(item, to)) {
                return Stream.of(item);
            }
        }
        return Stream.empty();
    }
}
