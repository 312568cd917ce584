package io.gregor.plugins.internal.judge;

import io.gregor.internal.plugin.Plugins.RoleAccount;
import io.gregor.internal.plugin.ServingBundles.Account;
import io.gregor.internal.plugin.ServingBundles.KeyAccount;
import io.gregor.internal.request.ForceCompletable;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.plugins.internal.switching.RoleServingStates;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.utils.Time;

/**
 * Watches the new bundles of an update while they serve. It refuses them if too many requests fail, or if a request
 * that is in flight at the end gets no answer. Bundles without requests pass. Owned by the deployer thread, which it
 * blocks.
 */
public record NewBundleJudge(RoleServingStates states, FailureRule rule, Time time, Step pause) {
    /** What to do about any bundle of a release that does not work. */
    public static final String ADVICE = "report this with logs/server.log to those who made the release";

    /** A sound bundle also leaves a write unanswered while a follower stalls. */
    private static final String IF_UNANSWERED = "update again when all replicas are in sync; if they are, " + ADVICE;

    /** How long a request may wait by design, as a Fetch does, before its handler is asked to complete it. */
    private static final long PATIENCE_MS = 5_000;

    private static final long HANDLER_LIMIT_MS = 10_000;

    /** With the default {@code replica.lag.time.max.ms}, a stalled follower leaves the ISR within 45 s. */
    private static final long NODE_LIMIT_MS = 50_000;

    /** A step of the watch, which can end it. The pause between two looks does so if the node stops. */
    public interface Step {
        void run() throws RefusedChangeException;
    }

    /** A new version whose previous one still runs. */
    public interface Watched {
        PluginBundle next();

        /** Gives the new requests to the previous version. */
        void withhold();
    }

    /** Watches the requests that the handlers of these bundles serve. */
    public void watchHandlers(List<? extends Watched> all, Duration duration) throws RefusedChangeException {
        watch(duration, () -> {
            for (Watched one : all) {
                checkHandlers(one.next(), false);
            }
        });
        for (Watched one : all) {
            long id = one.next().bundleId();
            // Requests in flight are only counted, so a lost one shows only while the bundle gets no new ones.
            if (states.requestsInFlight(id) > 0) {
                one.withhold();
                awaitAnswers(
                        () -> states.requestsInFlight(id),
                        () -> states.forceComplete(id),
                        HANDLER_LIMIT_MS,
                        figures -> "bundle=" + one.next().name() + ": its handlers do not respond: " + figures);
            }
            checkHandlers(one.next(), true);
        }
    }

    /**
     * Watches all requests of the node, for bundles that have no handlers of their own.
     *
     * @param inFlight returns a new, mutable identity set of the node's requests in flight
     */
    public void watchRequests(Supplier<Set<ForceCompletable>> inFlight, Duration duration)
            throws RefusedChangeException {
        long requestsBefore = ofNode(KeyAccount::requests);
        long failuresBefore = ofNode(KeyAccount::failures);
        watch(duration, () -> {
            long requests = ofNode(KeyAccount::requests) - requestsBefore;
            long failures = ofNode(KeyAccount::failures) - failuresBefore;
            if (rule.isBroken(failures, requests, 0)) {
                throw failing("requests", failures, requests);
            }
        });
        Set<ForceCompletable> left = inFlight.get();
        awaitAnswers(
                () -> {
                    left.retainAll(inFlight.get());
                    return left.size();
                },
                () -> left.forEach(ForceCompletable::forceComplete),
                NODE_LIMIT_MS,
                figures -> "it does not answer: " + figures + " first="
                        + left.iterator().next());
    }

    private void watch(Duration duration, Step look) throws RefusedChangeException {
        long endMs = time.hiResClockMs() + duration.toMillis();
        do {
            pause.run();
            look.run();
        } while (time.hiResClockMs() < endMs);
    }

    private void awaitAnswers(LongSupplier unanswered, Runnable complete, long limitMs, UnaryOperator<String> reason)
            throws RefusedChangeException {
        long beganMs = time.hiResClockMs();
        for (long left = unanswered.getAsLong(); left > 0; left = unanswered.getAsLong()) {
            long waitedMs = time.hiResClockMs() - beganMs;
            if (waitedMs >= limitMs) {
                throw new RefusedChangeException(
                        reason.apply("unanswered=" + left + " waitedMs=" + waitedMs), IF_UNANSWERED);
            }
            if (waitedMs >= PATIENCE_MS) {
                complete.run();
            }
            pause.run();
        }
    }

    private void checkHandlers(PluginBundle one, boolean isEnd) throws RefusedChangeException {
        List<Account> accounts = states.accounts(one.bundleId()).stream()
                .map(RoleAccount::account)
                .toList();
        long failures = accounts.stream().mapToLong(Account::failures).sum();
        long requests = accounts.stream().mapToLong(Account::requests).sum();
        if (isEnd ? rule.isBrokenAtEnd(failures, requests) : rule.isBroken(failures, requests, 0)) {
            throw failing("bundle=" + one.name() + ": its handlers", failures, requests);
        }
    }

    private long ofNode(ToLongFunction<KeyAccount> counter) {
        return states.accountsByKey().values().stream()
                .flatMap(List::stream)
                .mapToLong(counter)
                .sum();
    }

    private static RefusedChangeException failing(String what, long failures, long requests) {
        return new RefusedChangeException(what + " fail: failures=" + failures + " requests=" + requests, ADVICE);
    }
}
