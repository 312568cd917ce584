package io.gregor.itest.faults;

import java.util.Random;
import java.util.function.BiFunction;

/**
 * Immutable. A kind of fault or of change. One thread makes the faults, one after the other, and another the changes,
 * so a change meets dead and unreachable nodes. An exception from {@code begin} or {@code heal} is a finding.
 *
 * @param name as in {@code --faults}, such as {@code power-loss}
 * @param begin takes all its choices from the {@code Random}, which is seeded for this one step
 */
public record Fault(String name, BiFunction<Testbed, Random, Effect> begin, Needs needs) {
    /** What Kafka's design needs to survive a fault. Full ISRs are awaited before this fault and before the next. */
    public enum Needs {
        NOTHING,
        FULL_ISRS,
        FULL_ISRS_AND_NO_CHANGE
    }

    public Fault(String name, BiFunction<Testbed, Random, Effect> begin) {
        this(name, begin, Needs.NOTHING);
    }

    /**
     * A fault in effect.
     *
     * @param detail for the time line, such as {@code node 2}
     * @param heal ends the fault some seconds later, and starts the nodes that it took down
     */
    public record Effect(String detail, Runnable heal) {
        public static final Runnable NOTHING = () -> {};

        /** A step that is over when {@code begin} returns. */
        public static Effect done(String detail) {
            return new Effect(detail, NOTHING);
        }
    }
}
