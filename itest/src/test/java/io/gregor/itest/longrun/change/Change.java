package io.gregor.itest.longrun.change;

import java.util.function.Consumer;

/**
 * Immutable. One row of the table.
 *
 * @param name selects the row
 * @param protocol the inter-broker protocol that the change starts from, or {@link #ANY}
 * @param steps make the change and wait for its effect; only they are measured
 * @param check proves what cannot be seen without disturbing the nodes
 */
record Change(
        String name, String title, String protocol, Consumer<LoadedCluster> steps, Consumer<LoadedCluster> check) {
    static final String ANY = "";

    Change(String name, String title, String protocol, Consumer<LoadedCluster> steps) {
        this(name, title, protocol, steps, nodes -> {});
    }

    /** The nodes refused a step, or accepted it without effect. */
    static final class NotMade extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotMade(String reason, Throwable cause) {
            super(reason, cause);
        }
    }
}
