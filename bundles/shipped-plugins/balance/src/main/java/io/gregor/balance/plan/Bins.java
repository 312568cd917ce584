package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Items in numbered bins: replicas or leaders on brokers, or replicas on disks. Each item has a weight, and belongs to a
 * topic. Owned by the planning thread.
 */
final class Bins<T> {
    /** The rules of the caller, such as racks and room. */
    interface Rule<T> {
        boolean mayMove(Item<T> item, int to);
    }

    /** Items are sorted by weight. */
    static final class Item<T> implements Comparable<Item<T>> {
        final T value;
        final Topic<T> topic;
        final long weight;
        int bin;

        private final int serial;
        private boolean isMovable;

        private Item(T value, Topic<T> topic, long weight, int serial) {
            this.value = value;
            this.topic = topic;
            this.weight = weight;
            this.serial = serial;
        }

        /** A key for searches, which comes before all items of that weight. */
        Item<T> mark(long atWeight) {
            return new Item<>(value, topic, atWeight, -1);
        }

        @Override
        public int compareTo(Item<T> other) {
            return weight != other.weight ? Long.compare(weight, other.weight) : Integer.compare(serial, other.serial);
        }
    }

    /** The items of one bin, or those of one topic in it. */
    static final class Pile<T> {
        final NavigableSet<Item<T>> movable = new TreeSet<>();
        int count;
        long weight;

        private void change(Item<T> item, int sign) {
            count += sign;
            weight += sign * item.weight;
            if (sign < 0) {
                movable.remove(item);
            } else if (item.isMovable) {
                movable.add(item);
            }
        }
    }

    /** It has piles only for the bins that it uses, because most topics are small. */
    static final class Topic<T> {
        private final Map<Integer, Pile<T>> piles = new HashMap<>();
        private final Pile<T> none;

        private Topic(Pile<T> none) {
            this.none = none;
        }

        Pile<T> pile(int bin) {
            return piles.getOrDefault(bin, none);
        }

        /** False if no bin has two of its items and can give one away. */
        boolean mayBeUneven() {
            return piles.values().stream().anyMatch(pile -> pile.count > 1 && !pile.movable.isEmpty());
        }
    }

    /** Only these bins are evened out. */
    final List<Integer> open;

    final Rule<T> rule;

    private final List<Pile<T>> piles = new ArrayList<>();
    private final Map<String, Topic<T>> topics = new LinkedHashMap<>();
    private final Pile<T> none = new Pile<>();

    Bins(int count, IntPredicate isOpen, Rule<T> rule) {
        IntStream.range(0, count).forEach(bin -> piles.add(new Pile<>()));
        open = IntStream.range(0, count).filter(isOpen).boxed().toList();
        this.rule = rule;
    }

    /**
     * Adds an item that stays in its bin, unless {@link #release} follows.
     *
     * @param number of the partition among all. Scrambled, it orders equal weights, in the same way in each plan
     */
    Item<T> add(T value, String topic, int number, long weight, int bin) {
        Item<T> item = new Item<>(value, topic(topic), weight, Integer.reverse(number) >>> 1);
        item.bin = bin;
        change(item, 1);
        return item;
    }

    void release(Item<T> item) {
        item.isMovable = true;
        change(item, 0);
    }

    void remove(Item<T> item) {
        change(item, -1);
    }

    void move(Item<T> item, int to) {
        change(item, -1);
        item.bin = to;
        change(item, 1);
    }

    private void change(Item<T> item, int sign) {
        pile(item.bin).change(item, sign);
        item.topic.piles.computeIfAbsent(item.bin, first -> new Pile<>()).change(item, sign);
    }

    int size() {
        return piles.size();
    }

    Pile<T> pile(int bin) {
        return piles.get(bin);
    }

    int count(int bin) {
        return pile(bin).count;
    }

    long weight(int bin) {
        return pile(bin).weight;
    }

    Topic<T> topic(String name) {
        return topics.computeIfAbsent(name, first -> new Topic<>(none));
    }

    Collection<Topic<T>> topics() {
        return topics.values();
    }

    Comparator<Integer> emptiestFirst() {
        return this::compare;
    }

    Comparator<Integer> emptiestFirst(Topic<T> topic) {
        return (one, other) -> {
            int more = topic.pile(one).count - topic.pile(other).count;
            return more != 0 ? more : compare(one, other);
        };
    }

    /** Each step of a plan sorts the bins, and composed comparators would take most of its time. */
    private int compare(int one, int other) {
        return count(one) != count(other) ? count(one) - count(other) : Long.compare(weight(one), weight(other));
    }

    /** Whether the rules allow the move, and the item's topic is no less even afterwards. */
    boolean keepsTopicEven(Item<T> item, int to) {
        return rule.mayMove(item, to) && item.topic.pile(item.bin).count > item.topic.pile(to).count;
    }
}
