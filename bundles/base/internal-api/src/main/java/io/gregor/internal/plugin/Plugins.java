package io.gregor.internal.plugin;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Lists and manages deployed plugins and trials. A service of {@code plugins}. Shared: any thread; no method blocks.
 */
public interface Plugins {
    /** In place of the digest of a version whose file has gone or is being written. */
    String UNKNOWN_DIGEST = "unknown";

    /** All plugins, including broken ones, sorted by name. */
    List<Plugin> list();

    /**
     * Puts a jar on trial. The future completes when the plugin serves its share or is refused, and never
     * exceptionally. The journal records the later result of the trial.
     */
    CompletableFuture<Outcome> trial(Path jar, Terms terms, Requester requester);

    /**
     * Ends a trial and keeps the plugin: it serves all connections, and its jar is copied to {@code deploy/}. The
     * future never completes exceptionally.
     */
    CompletableFuture<Outcome> keep(String name, Requester requester);

    /**
     * Asks the {@link io.gregor.api.shell.RemovalGuard} services of the serving plugin with this symbolic name or file
     * name. The outcome is done if none objects. The future never completes exceptionally.
     *
     * @param together the plugins that change in the same step, and whose imports are therefore no objection
     */
    CompletableFuture<Outcome> mayRemove(String name, Collection<String> together);

    /**
     * Yields what {@link #remove} would lose on this node: a protection, or something that a setting or a topic needs. An indented
     * line gives the details of the line above.
     *
     * @param isOfAllVersions whether all versions with this symbolic name go, so that none takes over
     */
    CompletableFuture<List<String>> removalLosses(String name, boolean isOfAllVersions);

    /**
     * Removes a deployed plugin or one on trial. A jar in {@code deploy/} is renamed, so that it is not deployed again.
     * The future completes when the previous behaviour is restored, and never exceptionally.
     *
     * @param isForced whether it is removed even if the previous version does not start
     */
    CompletableFuture<Outcome> remove(String name, Requester requester, boolean isForced);

    /**
     * Yields the {@code PluginFiles.identity} of each serving plugin by its symbolic name. That of a shipped plugin is empty, because
     * it follows the release.
     */
    CompletableFuture<Map<String, String>> digests();

    /** Finds the copy of a plugin's version with this digest among those that rollouts have replaced. */
    CompletableFuture<Optional<Path>> replaced(String name, String digest);

    /** Yields whether a {@code .cfg} file has the content of this node's copy of the rollout with this salted digest. */
    CompletableFuture<Boolean> hasRolledOut(Path cfg, String digest);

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

    /** How the code of a plugin relates to the plugins that come with Gregor. */
    enum Origin {
        /** The running release has no plugin of this name. */
        UNRELATED(""),
        /** It is the running release's copy, whichever release's jar is in {@code deploy/}. */
        RUNNING_RELEASE(""),
        /** It is the jar in {@code deploy/}, because the running release's copy is refused or does not start. */
        OTHER_RELEASE("it is not renewed, because the release's copy cannot be used; plugin:enable says why"),
        /** The operator has built or renamed it. */
        OPERATOR("it is your own jar, which releases leave alone; plugin:enable replaces it");

        private final String remark;

        Origin(String remark) {
            this.remark = remark;
        }

        /** Why the plugin does not follow the release, and what to do; otherwise empty. */
        public String remark() {
            return remark;
        }
    }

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
     * @param origin whether it follows the release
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
            List<RoleAccount> accounts,
            Origin origin) {}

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
