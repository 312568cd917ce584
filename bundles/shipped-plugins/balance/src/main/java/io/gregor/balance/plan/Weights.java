package io.gregor.balance.plan;

import static io.gregor.balance.plan.WeightSearch.first;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Evens out the weights of {@link Bins}. Each bin is <i>due</i> its share of the total, and is even within a margin around
 * that. A heavy bin gives a light one an item, or exchanges it for a lighter item. Each step lowers the weight that lies
 * beyond the margins, so the search ends. Owned by the planning thread.
 */
final class Weights<T> {
    /** How many items are tried for an exchange between two bins. */
    private static final int EXCHANGES = 24;

    /** An exchange copies both items, which pays only if they differ by this share of the lighter one. */
    private static final double LEAST_DIFFERENCE = 1 / 8.0;

    /** A step that shifts more than this share of two bins' difference only makes them trade places. */
    private static final double MOST_SHIFT = 0.9;

    /** Weights are whole numbers, so a smaller gain is an error of rounding, and could be repeated without end. */
    private static final double LEAST_GAIN = 0.5;

    /** A bin's margin is this share of its due, or the slack if that is more. */
    record Tolerance(double share, long slack) {}

    private final Bins<T> bins;
    private final Tolerance tolerance;
    private final double[] due;
    private double meanCount;

    /** Whether light bins lack far more than heavy ones have too much, as after new bins were added. */
    private boolean isFilling;

    Weights(Bins<T> bins, Tolerance tolerance) {
        this.bins = bins;
        this.tolerance = tolerance;
        due = new double[bins.size()];
    }

    /** The bins of one group are due the same weight, which follows from their mean number of items. */
    void setDues(IntUnaryOperator group) {
        List<Integer> open = bins.open;
        int items = open.stream().mapToInt(bins::count).sum();
        double perItem = open.stream().mapToDouble(bins::weight).sum() / Math.max(1, items);
        Map<Integer, Double> counts =
                open.stream().collect(Collectors.groupingBy(group::applyAsInt, Collectors.averagingInt(bins::count)));
        open.forEach(bin -> due[bin] = perItem * counts.getOrDefault(group.applyAsInt(bin), 0.0));
        meanCount = (double) items / open.size();
        isFilling = open.stream()
                        .mapToDouble(bin -> (surplus(bin) < 0 ? 1 : -2) * beyond(bin, 0))
                        .sum()
                > 0;
    }

    boolean isSkewed() {
        return bins.open.stream().anyMatch(bin -> Math.abs(surplus(bin)) > 2 * margin(bin));
    }

    /** The best weight for an item that moves for the sake of the numbers, so that few exchanges must follow. */
    double fitting(int from, int to) {
        double spare = (surplus(from) - (isFilling ? 0 : margin(from))) / Math.max(1, bins.count(from) - meanCount);
        double lack = (-surplus(to) - margin(to)) / Math.max(1, meanCount - bins.count(to));
        return Math.max(0, Math.min(spare, lack));
    }

    /**
     * Returns whether it moved anything. A pair of bins that allows no step rests until all others do.
     *
     * @param mayGive whether one bin may give another an item without getting one back
     */
    boolean even(BiPredicate<Integer, Integer> mayGive) {
        List<Integer> sorted = new ArrayList<>(bins.open);
        int steps = 0;
        for (int before = -1; steps > before; ) {
            before = steps;
            BitSet resting = new BitSet();
            while (stepOnce(sorted, resting, mayGive)) {
                steps++;
            }
        }
        return steps > 0;
    }

    /** Tries the pairs that are furthest apart first. */
    private boolean stepOnce(List<Integer> sorted, BitSet resting, BiPredicate<Integer, Integer> mayGive) {
        sorted.sort(Comparator.comparingDouble(this::surplus));
        for (int apart = sorted.size() - 1; apart > 0; apart--) {
            for (int low = 0; low + apart < sorted.size(); low++) {
                int from = sorted.get(low + apart);
                int to = sorted.get(low);
                int pair = from * bins.size() + to;
                if (!resting.get(pair) && shift(from, to, mayGive.test(from, to))) {
                    return true;
                }
                resting.set(pair);
            }
        }
        return false;
    }

    /** An exchange keeps the topics even if each of its two moves does, or if both items are of one topic. */
    private boolean shift(int from, int to, boolean mayGive) {
        if (wanted(from, to) <= 0) {
            return false;
        }
        Predicate<Bins.Item<T>> keepsEven = item -> bins.keepsTopicEven(item, to);
        if (!first(bins.pile(from).movable, keepsEven, 1).isEmpty()) {
            if (mayGive && give(bins.pile(from), keepsEven, to, null)) {
                return true;
            }
            for (var back : first(bins.pile(to).movable, item -> bins.keepsTopicEven(item, from), EXCHANGES)) {
                if (give(bins.pile(from), keepsEven, to, back)) {
                    return true;
                }
            }
        }
        Predicate<Bins.Item<T>> mayMove = item -> bins.rule.mayMove(item, to);
        Set<Bins.Topic<T>> heavy = new LinkedHashSet<>();
        first(bins.pile(from).movable.descendingSet(), mayMove, EXCHANGES).forEach(item -> heavy.add(item.topic));
        for (Bins.Topic<T> topic : heavy) {
            for (var back :
                    first(topic.pile(to).movable, item -> bins.rule.mayMove(item, from), EXCHANGES / heavy.size())) {
                if (give(topic.pile(from), mayMove, to, back)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Moves one item of the pile if that helps, and the item {@code back} the other way. */
    private boolean give(Bins.Pile<T> pile, Predicate<Bins.Item<T>> test, int to, Bins.@Nullable Item<T> back) {
        int from = pile.movable.first().bin;
        long backWeight = back == null ? 0 : back.weight;
        double least = backWeight * LEAST_DIFFERENCE;
        for (Bins.Item<T> item :
                new WeightSearch<>(pile, test).around(backWeight + Math.max(wanted(from, to), least))) {
            if (item.weight - backWeight >= least && helps(from, to, item.weight - backWeight)) {
                bins.move(item, to);
                if (back != null) {
                    bins.move(back, from);
                }
                return true;
            }
        }
        return false;
    }

    /** The least weight that brings one of the two bins within its margin. */
    private double wanted(int from, int to) {
        double over = surplus(from) - margin(from);
        double under = -surplus(to) - margin(to);
        return over > 0 && under > 0 ? Math.min(over, under) : Math.max(over, under);
    }

    private boolean helps(int from, int to, long shift) {
        return shift <= MOST_SHIFT * (surplus(from) - surplus(to))
                && beyond(from, -shift) + beyond(to, shift) < beyond(from, 0) + beyond(to, 0) - LEAST_GAIN;
    }

    private double beyond(int bin, long change) {
        return Math.max(0, Math.abs(surplus(bin) + change) - margin(bin));
    }

    private double surplus(int bin) {
        return bins.weight(bin) - due[bin];
    }

    private double margin(int bin) {
        return Math.max((double) tolerance.slack(), tolerance.share() * due[bin]);
    }
}
