package io.gregor.plugins.internal.update;

import io.gregor.internal.handover.Overlap;
import io.gregor.internal.handover.UpdateInProgress;
import io.gregor.internal.node.Role;
import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.PluginBundle;
import io.gregor.plugins.internal.deploy.PluginSwitcher;
import io.gregor.plugins.internal.jar.RefusedJarException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.MetricName;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over the {@link StatefulBundle}s of one round: requests wait, the old versions stop and leave their state, the new
 * ones start and take it. Going back is the same in the other direction. Owned by the deployer thread.
 */
final class Renewal implements Takeover {
    private static final Logger LOGGER = LoggerFactory.getLogger(Renewal.class);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(4);

    /** Asking the component runtime is slow, and only needed to end a pause that cannot succeed. */
    private static final long CHECK_EVERY_MS = 500;

    private final DeployerParts parts;
    private final NewBundles bundles;
    private final NodeServices services;
    private final PatientHold patient;
    private final Overlap overlap = new Overlap();
    private final List<Pair> pairs = new ArrayList<>();
    private final Set<Hold> holds = EnumSet.noneOf(Hold.class);
    private final Queue<String> refusals = new ConcurrentLinkedQueue<>();

    /** Null until requests wait. */
    private @Nullable RequestPause pause;

    /**
     * Kafka's metrics before the new versions started; null once they have. A component that fails halfway leaves its
     * own behind, and the old version could not register them again.
     */
    private @Nullable Set<MetricName> metricsBefore;

    private boolean isOnEveryPath;
    private boolean hasStopped;

    /** {@code excused} are the components that need not be ready; {@code onKept} uninstalls the old version later. */
    private record Pair(PluginBundle old, PluginBundle next, Set<String> excused, Runnable onKept) {
        int startLevel() {
            return NewBundles.bundle(old).adapt(BundleStartLevel.class).getStartLevel();
        }
    }

    private interface Stop {
        void accept(Pair pair) throws RefusedJarException;
    }

    Renewal(DeployerParts parts, NewBundles bundles, NodeServices services, Consumer<String> progress) {
        this.patient = new PatientHold(services, bundles, parts.time(), progress);
        this.parts = parts;
        this.bundles = bundles;
        this.services = services;
    }

    /** Adds a bundle, and loads the classes of its new version, which would otherwise lengthen the pause. */
    void add(StatefulBundle kind, PluginBundle old, PluginBundle next, Runnable onKept) throws RefusedJarException {
        pairs.add(new Pair(old, next, bundles.unsatisfied(old), onKept));
        pairs.sort(Comparator.comparingInt(Pair::startLevel));
        holds.addAll(kind.holds());
        isOnEveryPath |= kind.isOnEveryPath();
        if (NewBundles.usesHandover(old) && !NewBundles.usesHandover(next)) {
            throw new RefusedJarException("it takes no hand-over", "install the release, and restart the node");
        }
        NewBundles.loadClasses(next, old);
    }

    @Override
    public String name() {
        return pairs.stream().map(pair -> pair.next().name()).collect(Collectors.joining(","));
    }

    @Override
    public void begin() throws RefusedJarException {
        RequestPause begun = new RequestPause(services);
        pause = begun;
        if (isOnEveryPath) {
            exchangeWhileServing(begun);
        } else {
            exchangeInPause(begun);
        }
        for (Pair pair : pairs) {
            bundles.awaitReady(pair.next(), pair.excused());
        }
    }

    private void exchangeInPause(RequestPause during) throws RefusedJarException {
        long beganMs = patient.begin(during, holds);
        long drainMs = nowMs() - beganMs;
        exchange(during, Overlap.NONE, this::stopOld, Pair::next);
        long pauseMs = nowMs() - beganMs;
        during.open();
        LOGGER.info("bundles serve: bundles={} pauseMs={} drainMs={}", name(), pauseMs, drainMs);
    }

    /** The old version works on after its bundle has stopped, until the new one takes its connections or requests. */
    private void exchangeWhileServing(RequestPause during) throws RefusedJarException {
        List<SelfCall> calls = Stream.of(Role.values())
                .map(role -> new SelfCall(services, role))
                .filter(SelfCall::isAnswered)
                .toList();
        long beganMs = patient.begin(during, Hold.SETTINGS);
        during.keepDispatch();
        pairs.forEach(pair -> services.keepInUse(NewBundles.bundle(pair.old()), overlap));
        exchange(during, overlap, this::stopOld, Pair::next);

        if (!calls.stream().allMatch(SelfCall::isAnswered)) {
            during.closeTrial();
            throw new RefusedJarException("it does not answer: waitedMs=" + SelfCall.LIMIT_MS, NewBundles.ADVICE);
        }
        overlap.switchOver();
        during.open();
        LOGGER.info("bundles serve: bundles={} overlapMs={}", name(), nowMs() - beganMs);
    }

    /** A version that is still stopping has not left its state, and the new one would open logs and ports a second time. */
    private void stopOld(Pair pair) throws RefusedJarException {
        parts.drainer().stopNow(pair.old());
        if ((NewBundles.bundle(pair.old()).getState() & (Bundle.ACTIVE | Bundle.STOPPING)) != 0) {
            throw new RefusedJarException("its previous version does not stop", "restart the node");
        }
    }

    private void exchange(RequestPause during, Overlap overlapping, Stop stop, Function<Pair, PluginBundle> coming)
            throws RefusedJarException {
        hasStopped = true;
        services.handover().begin(new UpdateInProgress(overlapping, refusals::add));
        try {
            for (int index = pairs.size() - 1; index >= 0; index--) {
                stop.accept(pairs.get(index));
            }
            refusals.clear();
            metricsBefore = services.metrics();
            long beganMs = nowMs();
            for (Pair pair : pairs) {
                bundles.startOnly(coming.apply(pair));
            }
            if (isOnEveryPath) {
                during.withoutHeartbeats(); // if the new version has the connections and serves nobody
            }
            awaitWhole(during, coming, beganMs);
            metricsBefore = null;
        } finally {
            services.handover().end();
        }
    }

    private void awaitWhole(RequestPause during, Function<Pair, PluginBundle> coming, long beganMs)
            throws RefusedJarException {
        long checkedMs = nowMs();
        while (!refusals.isEmpty() || !during.isWhole()) {
            String refusal = refusals.peek();
            if (refusal != null) {
                throw new RefusedJarException(refusal, NewBundles.ADVICE);
            }
            if (nowMs() - checkedMs >= CHECK_EVERY_MS) {
                for (Pair pair : pairs) {
                    var unused = bundles.readiness(coming.apply(pair), pair.excused());
                }
                checkedMs = nowMs();
            }
            if (nowMs() - beganMs >= PluginSwitcher.READY_LIMIT_MS) {
                throw new RefusedJarException(
                        "it does not complete the hand-over: " + lacking(during), NewBundles.ADVICE);
            }
            bundles.pause(POLL_NS);
        }
    }

    private static String lacking(RequestPause during) {
        List<String> untaken = during.untaken();
        Set<String> missing = during.missing();
        return "untaken=" + String.join(",", untaken) + " missingServices=" + missing.size() + " first="
                + missing.stream()
                        .filter(name -> !name.startsWith("RequestHandler"))
                        .findFirst()
                        .orElse("");
    }

    @Override
    public void back() throws RefusedJarException {
        RequestPause during = pause;
        try {
            if (during == null || !hasStopped || bundles.isNodeStopping()) {
                pairs.forEach(pair -> bundles.uninstall(pair.next()));
            } else {
                during.force(holds);
                exchange(during, Overlap.NONE, this::removeNext, Pair::old);
            }
        } finally {
            if (during != null) {
                during.open();
            }
            overlap.end();
        }
    }

    private void removeNext(Pair pair) throws RefusedJarException {
        Bundle next = NewBundles.bundle(pair.next());
        bundles.uninstall(pair.next());
        if (next.getState() != Bundle.UNINSTALLED) {
            throw new RefusedJarException("the new version does not stop, and may have the state", NewBundles.ADVICE);
        }
        if (metricsBefore != null) {
            services.removeMetricsExcept(metricsBefore);
        }
    }

    @Override
    public void keep() {
        overlap.end();
        pairs.forEach(pair -> pair.onKept().run());
    }

    private long nowMs() {
        return parts.time().hiResClockMs();
    }
}
