package io.gregor.services.internal;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how long a broker waits for the plugin that enforces the cluster's guard rails, and when it alerts. Shared: one
 * thread at a time calls {@link #update}, and any thread the rest.
 *
 * <pre>
 *  holds clients ── the time is over ──▶ alerts
 *        └───────────────────────────────────┴── the plugin has come, or nobody else has it ──▶ serves
 * </pre>
 */
public final class MissingGuardrails {
    private static final Logger LOGGER = LoggerFactory.getLogger(MissingGuardrails.class);
    private static final String ALERT = "this broker serves clients without the cluster's guard rails; see plugin:list"
            + " and rollout:show, check gregor.cluster.secret, and run plugin:enable guardrails";

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final long limitMs;
    private long deadlineMs = Long.MAX_VALUE;
    private volatile boolean isAlerting;

    /** What is known of the plugin on another broker. */
    public enum Peer {
        RUNS_IT,
        LACKS_IT,
        /** It is not fenced, but does not say. Release 0.2 never does. */
        SILENT,
        FENCED
    }

    /** The limit counts from the first {@link #update}. */
    public MissingGuardrails(long limitMs) {
        this.limitMs = limitMs;
    }

    /** Takes the answers of the other brokers while this one lacks the plugin. Returns whether to ask again. */
    public boolean update(List<Peer> peers, long nowMs) {
        deadlineMs = Math.min(deadlineMs, nowMs + limitMs);
        if (!peers.contains(Peer.RUNS_IT) && !peers.contains(Peer.SILENT)) {
            end();
            return peers.contains(Peer.FENCED);
        }
        if (nowMs >= deadlineMs && !isAlerting && (!released.isDone() || peers.contains(Peer.RUNS_IT))) {
            isAlerting = true;
            LOGGER.error(ALERT);
            released.complete(true);
        }
        return true;
    }

    /** Lets the clients in, and ends the alert. */
    public void end() {
        if (isAlerting) {
            LOGGER.info("this broker no longer lacks guard rails that the cluster has");
        }
        isAlerting = false;
        released.complete(true);
    }

    /** Completes when clients need wait no longer. */
    public CompletableFuture<Boolean> released() {
        return released;
    }

    public Optional<String> alert() {
        return isAlerting ? Optional.of(ALERT) : Optional.empty();
    }
}
