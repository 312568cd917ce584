package io.gregor.benchmarks.cluster;

import java.util.List;

/** A kind of cluster. Each has its own homes and ports, so all can exist side by side. Immutable. */
public enum Shape {
    THREE_NODES("node", 0, 1, 2, 3),
    /** One node that is warmed up once and serves many loads. */
    WARM_NODE("warm", 30, 1),
    /** One node that its load starts and stops. */
    FRESH_NODE("fresh", 60, 1),
    /** Three nodes with {@link Logins}, which raw sockets cannot use. */
    SECURED_NODES("secured", 90, 1, 2, 3);

    final String homeName;
    final int portOffset;
    final List<Integer> ids;

    Shape(String homeName, int portOffset, Integer... ids) {
        this.homeName = homeName;
        this.portOffset = portOffset;
        this.ids = List.of(ids);
    }

    public boolean hasLogins() {
        return this == SECURED_NODES;
    }

    boolean hasTls() {
        return this == WARM_NODE;
    }
}
