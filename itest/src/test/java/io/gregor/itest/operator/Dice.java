package io.gregor.itest.operator;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The only source of chance. Give it collections with a fixed order, or a seed does not repeat its run. */
final class Dice {
    private final Random random;

    Dice(long seed) {
        random = new Random(seed);
    }

    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    boolean inPercent(int share) {
        return random.nextInt(100) < share;
    }

    /** Draws a number from 1 to this one. */
    int upTo(int most) {
        return 1 + random.nextInt(most);
    }

    <T> T pick(Collection<T> choices) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }

    <T> Optional<T> any(Stream<T> choices) {
        return Optional.of(choices.toList()).filter(all -> !all.isEmpty()).map(this::pick);
    }

    /** Picks a sensible choice most of the time, because operators also make mistakes. */
    <T> T mostly(Collection<T> choices, Predicate<T> isSensible) {
        return oneIn(8)
                ? pick(choices)
                : any(choices.stream().filter(isSensible)).orElseGet(() -> pick(choices));
    }
}
