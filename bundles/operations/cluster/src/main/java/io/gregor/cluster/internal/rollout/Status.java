package io.gregor.cluster.internal.rollout;

/**
 * Where a node stands in its current or last rollout. Immutable.
 *
 * @param open whether the rollout has not ended there
 * @param kept whether the node has made the change permanent
 */
record Status(String rollout, String title, int steerer, boolean open, boolean kept, String text) {
    static final Status NONE = new Status("", "", -1, false, false, "no rollout");

    Status with(String next) {
        return new Status(rollout, title, steerer, open, kept, next);
    }

    Status asKept() {
        return new Status(rollout, title, steerer, open, true, "kept");
    }

    Status ended(String result) {
        return new Status(rollout, title, steerer, false, kept, result);
    }
}
