package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.function.Predicate;

/**
 * Finds the items of a pile that pass a test and are nearest to a weight. A repeated search skips what the last one has
 * rejected, or thousands of moves would each walk past the same items. Owned by the planning thread.
 */
final class WeightSearch<T> {
    private final NavigableSet<Bins.Item<T>> items;
    private final Predicate<Bins.Item<T>> test;

    /** The items between these two have failed the test. */
    private Bins.Item<T> low;

    private Bins.Item<T> high;

    /** The pile must have a movable item. */
    WeightSearch(Bins.Pile<T> pile, Predicate<Bins.Item<T>> test) {
        items = pile.movable;
        this.test = test;
        low = items.first().mark(-1);
        high = low;
    }

    /** The lightest item with at least this weight, then the heaviest with less, as far as they exist. */
    List<Bins.Item<T>> around(double weight) {
        Bins.Item<T> mark = low.mark((long) Math.ceil(weight));
        if (mark.compareTo(low) < 0 || mark.compareTo(high) > 0) {
            low = mark;
            high = mark;
        }
        List<Bins.Item<T>> above = first(items.tailSet(high, true), test, 1);
        List<Bins.Item<T>> below = first(items.headSet(low, true).descendingSet(), test, 1);
        high = above.isEmpty() ? mark.mark(Long.MAX_VALUE) : above.get(0);
        low = below.isEmpty() ? mark.mark(-1) : below.get(0);
        above.addAll(below);
        return above;
    }

    /** The first items that pass a test, in a new list. A stream would count the items of a part of a set first. */
    static <I> List<I> first(Iterable<I> items, Predicate<I> test, int limit) {
        List<I> found = new ArrayList<>();
        for (Iterator<I> all = items.iterator(); all.hasNext() && found.size() < limit; ) {
            I item = all.next();
            if (test.test(item)) {
                found.add(item);
            }
        }
        return found;
    }
}
