package io.gregor.itest.operator;

import java.util.List;

/** Something that operators work on: its steps, its part of the model, and the check of that part. */
interface Subject {
    default List<Step> steps() {
        return List.of();
    }

    /** Says how a node must respond to a change of its settings, whichever subject makes it. The node may be down. */
    default Ruling judge(Node node, Layers before, Layers after) {
        return Ruling.ACCEPTED;
    }

    /** Brings the subject's model up to date with what a step has done to a node, which may be down. */
    default void follow(Node node) {}

    /** Returns what takes the model back to the present, if the plugins in the home of this stopped node are restored. */
    default Runnable archive(Node node) {
        return () -> {};
    }

    /** Asserts what must be true of a running node as soon as a command has returned. */
    default void checkAtOnce(Node node) {}

    /** Asserts what must be true of a running node soon after any step. It is repeated until it passes. */
    default void check(Node node) {}
}
