package io.gregor.dispatch.internal.filter;

/** Selects the connections that a bundle on trial serves. Immutable. */
public final class TrialConnectionSelector {
    /** The number of buckets. A connection is in a share if its bucket is below the percentage. */
    static final int ALL = 100;

    /** Spreads similar hash codes over all buckets. */
    private static final int GOLDEN = 0x9E3779B9;

    private TrialConnectionSelector() {}

    /** The bucket of a connection, 0 to 99. It depends only on the id, so a larger share includes every smaller one. */
    static int place(String connectionId) {
        int mixed = connectionId.hashCode() * GOLDEN;
        mixed = (mixed ^ (mixed >>> 15)) * GOLDEN;
        return (int) ((Integer.toUnsignedLong(mixed) * ALL) >>> Integer.SIZE);
    }

    /** Whether a connection is in a share of this percentage. */
    public static boolean has(String connectionId, int sharePercent) {
        return sharePercent >= ALL || place(connectionId) < sharePercent;
    }
}
