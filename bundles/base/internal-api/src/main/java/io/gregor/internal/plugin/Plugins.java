package io.gregor.internal.plugin;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Lists and manages deployed plugins and trials. A service of {@code plugins}. Shared: any thread; no method blocks.
 */
public interface Plugins {
    /** All plugins, including broken ones, sorted by name. */
    List<Plugin> list();

    /**
     * Puts a jar on trial. The future completes when the plugin serves its share or is refused, and never
     * exceptionally. The journal records the later result of the trial.
     */
    CompletableFuture<Outcome> trial(Path jar, Terms terms, String who);

    /**
     * Ends a trial and keeps the plugin: it serves all connections, and its jar is copied to {@code deploy/}. The
     * future never completes exceptionally.
     */
    CompletableFuture<Outcome> keep(String name, String who);

    /**
     * Removes a deployed plugin or one on trial. A jar in {@code deploy/} is renamed, so that it is not deployed again.
     * The future completes when the previous behaviour is restored, and never exceptionally.
     */
    CompletableFuture<Outcome> remove(String name, String who);

    /**
     * The terms of a trial. Immutable.
     *
     * @param sharePercent the percentage of connections that the plugin serves, 1 to 100
     * @param duration the time after which a plugin within its limits is kept; zero means no end
     * @param errorPercent the percentage points by which its error rate may exceed the previous one, 0 to 100
     * @param latencyFactor the factor by which its mean response time may exceed the previous one, 1 or more
     */
    record Terms(int sharePercent, Duration duration, double errorPercent, double latencyFactor) {}

    /**
     * The result of a command. Immutable.
     *
     * @param isDone whether it was carried out
     * @param text one line: what was done, or why not and what to do
     */
    record Outcome(boolean isDone, String text) {}

    /** The state of a plugin, as the shell shows it. */
    enum State {
        /** Its services are used. */
        LIVE,
        /** Some of its components wait for services that are not registered. */
        WAITING,
        /** Its services are used for a share of the connections. */
        TRIAL,
        /** It was refused. The previous version continues to serve. */
        BROKEN,
        /** A more recently deployed jar with the same symbolic name takes precedence. */
        BEHIND,
        /** It is finishing its in-flight requests. */
        LEAVING
    }

    /**
     * A plugin. Immutable.
     *
     * @param name its symbolic name, or its file name if it is not a bundle
     * @param version its version; empty if it is not a bundle
     * @param state its state
     * @param file its jar
     * @param sinceMs when it entered this state, in milliseconds since the epoch
     * @param reason why it is broken or waits, and what to do, on one line; else empty
     * @param services what it offers, a line each: handlers with keys and versions, filters with keys and order, others
     * @param trial the terms and metrics of its trial, in the lines in which they are shown; empty without a trial
     * @param accounts its metrics, by role
     */
    record Plugin(
            String name,
            String version,
            State state,
            Path file,
            long sinceMs,
            String reason,
            List<String> services,
            List<List<Figure>> trial,
            List<RoleAccount> accounts) {}

    /**
     * A term or a metric of a trial. Immutable.
     *
     * @param name its name in JSON, which is stable
     * @param value a number or a string
     * @param text as people read it, such as {@code share=30%}
     */
    record Figure(String name, Object value, String text) {
        public static Figure of(String name, Object value) {
            return new Figure(name, value, name + "=" + value);
        }

        public static String line(List<Figure> figures) {
            return String.join(" ", figures.stream().map(Figure::text).toList());
        }
    }

    /** The metrics of a plugin in one role. Immutable. */
    record RoleAccount(String role, ServingBundles.Account account) {}
}
