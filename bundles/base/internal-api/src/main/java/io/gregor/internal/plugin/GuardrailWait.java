package io.gregor.internal.plugin;

import java.util.Optional;

/**
 * Whether this broker still lacks the guard rails that the cluster has. A service of {@code services}. Shared: any
 * thread; no method blocks.
 */
public interface GuardrailWait {
    /** Whether the broker keeps its clients waiting for them, and is therefore not ready. */
    boolean holdsClients();

    /** One line for the operator if the broker serves without them. */
    Optional<String> alert();
}
