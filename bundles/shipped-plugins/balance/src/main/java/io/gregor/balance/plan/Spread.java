package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/**
 * Evens out {@link Bins}, and moves little weight for it. Owned by the planning thread.
 *
 * <p>It has three aims, and a later one never harms an earlier one:
 *
 * <ol>
 *   <li>Each topic's numbers of items are within one of each other.
 *   <li>The bins' total numbers are within one of each other.
 *   <li>The bins' {@link Weights} are within a tolerance.
 * </ol>
 *
 * <p>For the first two, the fullest bin gives an item to the emptiest one that may take it. Where the rules allow no such
 * move, {@link Chains} looks for a way through other bins. Each step lowers the sum of the squared numbers, so the search
 * ends. It ends only when no step helps, so a second run finds nothing.
 */
final class Spread<T> {
    private final Bins<T> bins;
    private final Weights<T> weights;
    private final int[] racks;
    private final Bins.Rule<T> rackRule;
    private final Predicate<Bins.Item<T>> isLastResort;

    /** The open bins. It is kept, because it is nearly in order for the next step. */
    private final List<Integer> sorted;

    /** For items that may go to any rack. */
    Spread(Bins<T> bins, Weights.Tolerance tolerance) {
        this(bins, tolerance, new int[bins.size()], (item, to) -> true, item -> false);
    }

    /**
     * For items that must stay in different racks.
     *
     * @param racks of each bin; if the rules force more items on the bins of a rack, they are due more weight
     * @param rackRule the part of the bins' rule that is the same for all bins of a rack
     * @param isLastResort whether an item should move only if no other can
     */
    Spread(
            Bins<T> bins,
            Weights.Tolerance tolerance,
            int[] racks,
            Bins.Rule<T> rackRule,
            Predicate<Bins.Item<T>> isLastResort) {
        this.isLastResort = isLastResort;
        this.bins = bins;
        this.racks = racks;
        this.rackRule = rackRule;
        weights = new Weights<>(bins, tolerance);
        sorted = new ArrayList<>(bins.open);
    }

    /** Weights are left alone within twice the tolerance, unless items move anyway. */
    void even(boolean hasMoves) {
        weights.setDues(bin -> 0);
        boolean isMoving = evenCounts() || hasMoves;
        boolean hasShifted;
        do {
            IntSummaryStatistics counts =
                    bins.open.stream().mapToInt(bins::count).summaryStatistics();
            IntUnaryOperator peers = counts.getMax() - counts.getMin() > 1 ? bin -> racks[bin] : bin -> 0;
            weights.setDues(peers);
            hasShifted = (isMoving || weights.isSkewed())
                    && weights.even((from, to) ->
                            bins.count(from) > bins.count(to) && peers.applyAsInt(from) == peers.applyAsInt(to));
            isMoving = true;
        } while (hasShifted && evenCounts());
    }

    /** Returns whether it moved anything. A move for the totals can open a way for a topic. */
    private boolean evenCounts() {
        boolean hasMoved = evenTopics();
        while (evenPiles(bins::pile, bins.emptiestFirst())) {
            hasMoved = true;
            if (!evenTopics()) {
                break;
            }
        }
        return hasMoved;
    }

    private boolean evenTopics() {
        boolean hasMoved = false;
        for (Bins.Topic<T> topic : bins.topics()) {
            hasMoved |= topic.mayBeUneven() && evenPiles(topic::pile, bins.emptiestFirst(topic));
        }
        return hasMoved;
    }

    private boolean evenPiles(IntFunction<Bins.Pile<T>> piles, Comparator<Integer> emptiestFirst) {
        boolean hasMoved = false;
        while (new Round(piles).shiftAll(emptiestFirst) || shiftChains(piles, emptiestFirst)) {
            hasMoved = true;
        }
        return hasMoved;
    }

    private boolean shiftChains(IntFunction<Bins.Pile<T>> piles, Comparator<Integer> emptiestFirst) {
        boolean hasMoved = false;
        while (new Chains<>(bins, piles).shiftOne(sorted)) {
            hasMoved = true;
            sorted.sort(emptiestFirst);
        }
        return hasMoved;
    }

    /** Direct moves. A pair of bins that allows none rests until the next round. */
    private final class Round {
        private final IntFunction<Bins.Pile<T>> piles;
        private final Map<Integer, WeightSearch<T>> searches = new HashMap<>();
        private final BitSet resting = new BitSet();

        Round(IntFunction<Bins.Pile<T>> piles) {
            this.piles = piles;
        }

        boolean shiftAll(Comparator<Integer> emptiestFirst) {
            boolean hasMoved = false;
            for (sorted.sort(emptiestFirst); shiftOne(); sorted.sort(emptiestFirst)) {
                hasMoved = true;
            }
            return hasMoved;
        }

        private boolean shiftOne() {
            for (int high = sorted.size() - 1; high > 0; high--) {
                int from = sorted.get(high);
                Bins.Pile<T> pile = piles.apply(from);
                for (int low = 0; low < high && pile.count > 1 && !pile.movable.isEmpty(); low++) {
                    int to = sorted.get(low);
                    if (resting.get(pair(from, to))) {
                        continue;
                    }
                    if (pile.count - piles.apply(to).count < 2) {
                        break;
                    }
                    if (shift(pile, from, to, false) || shift(pile, from, to, true)) {
                        return true;
                    }
                    rest(pile, from, to);
                }
            }
            return false;
        }

        private boolean shift(Bins.Pile<T> pile, int from, int to, boolean takesAny) {
            double wanted = weights.fitting(from, to);
            Predicate<Bins.Item<T>> test =
                    item -> bins.keepsTopicEven(item, to) && (takesAny || !isLastResort.test(item));
            Optional<Bins.Item<T>> nearest = searches
                    .computeIfAbsent(2 * pair(from, to) + (takesAny ? 1 : 0), first -> new WeightSearch<>(pile, test))
                    .around(wanted)
                    .stream()
                    .min(Comparator.comparingDouble(item -> Math.abs(item.weight - wanted)));
            nearest.ifPresent(item -> bins.move(item, to));
            return nearest.isPresent();
        }

        private void rest(Bins.Pile<T> pile, int from, int to) {
            resting.set(pair(from, to));
            if (pile.movable.stream().noneMatch(item -> rackRule.mayMove(item, to))) {
                bins.open.stream().filter(bin -> racks[bin] == racks[to]).forEach(bin -> resting.set(pair(from, bin)));
            }
        }

        private int pair(int from, int to) {
            return from * bins.size() + to;
        }
    }
}
