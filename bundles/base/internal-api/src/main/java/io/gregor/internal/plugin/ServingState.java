package io.gregor.internal.plugin;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * Whether the services of a bundle receive requests. A bundle is {@link #LIVE} unless the deployer sets another state.
 * Immutable.
 *
 * <pre>
 *  STAGED ──▶ LIVE ──▶ REPLACED ──▶ (stopped)
 *   │ ▲      ▲  └───▶ REMOVED ──▶ (stopped)
 *   ▼ │      │
 *  TRIAL ────┘
 * </pre>
 *
 * @param kind the state
 * @param sharePercent the percentage of connections that a trial serves, 1 to 100; otherwise 100
 */
public record ServingState(Kind kind, int sharePercent) {
    /** The states. */
    public enum Kind {
        /** Its services are registered but not used, while the deployer checks its readiness. */
        STAGED,
        /** Its services take precedence over all others for a share of the connections. */
        TRIAL,
        /** Its services are used, the highest ranking first. */
        LIVE,
        /** Another bundle has replaced it. It receives no new requests and finishes those in flight. */
        REPLACED,
        /**
         * Like {@link #REPLACED}, but no successor is expected. An API key that no other bundle serves is withdrawn at
         * once.
         */
        REMOVED
    }

    /** Used. */
    public static final ServingState LIVE = new ServingState(Kind.LIVE, 100);

    /** Not used yet. */
    public static final ServingState STAGED = new ServingState(Kind.STAGED, 100);

    /** Not used any more. */
    public static final ServingState REPLACED = new ServingState(Kind.REPLACED, 100);

    /** Not used any more, and no successor is expected. */
    public static final ServingState REMOVED = new ServingState(Kind.REMOVED, 100);

    /** Whether its services are used, for a share of the connections at least. */
    public boolean isUsed() {
        return kind == Kind.LIVE || kind == Kind.TRIAL;
    }

    /** Whether its services are used for all connections. */
    public boolean isUsedForAll() {
        return isUsed() && sharePercent == 100;
    }

    /** Used for a share of the connections. */
    public static ServingState trial(int sharePercent) {
        return new ServingState(Kind.TRIAL, sharePercent);
    }

    /**
     * Of the versions of one plugin, the bundle that serves what cannot be divided among connections: the newest that is
     * used for all, or else one on trial.
     */
    public static Optional<Long> serving(Collection<Long> bundleIds, Map<Long, ServingState> states) {
        return bundleIds.stream()
                .filter(id -> states.getOrDefault(id, LIVE).isUsed())
                .max(Comparator.comparing(
                                (Long id) -> states.getOrDefault(id, LIVE).isUsedForAll())
                        .thenComparing(Comparator.naturalOrder()));
    }
}
