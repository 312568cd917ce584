package io.gregor.cluster.internal.judge;

import io.gregor.internal.rollout.RolloutTerms;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Decides whether a node does worse with a change. Owned by the leading thread.
 *
 * <p>Loads differ, so the node is expected to do as it did before, API by API. Whatever has become worse on the other
 * nodes meanwhile is excused. No single slice decides, however bad it is: pauses and bursts are noise.
 */
final class NodeJudge {
    /** Errors must occur in this many slices, and other symptoms in {@link #LASTING_SLICES} in a row. */
    private static final int ERROR_SLICES = 3;

    private static final int LASTING_SLICES = 5;

    /** The fewest errors, requests or connections that mean anything. */
    private static final int FEW = 5;

    private static final double TOLERANCE_MS = 5;
    private static final double UNKNOWN_MS = 250;
    private static final double COLLAPSED = 0.1;
    private static final double PERCENT = 100;

    private final int node;
    private final RolloutTerms terms;
    private final TrafficHistory history;
    private final Map<Integer, Traffic> before;
    private final double slicesBefore;
    private final Deque<Traffic> recent = new ArrayDeque<>();
    private final Map<String, Streak> streaks = new TreeMap<>();
    private Traffic total = Traffic.NONE;
    private int slice;
    private boolean hasNewErrors;

    private record Streak(int length, int lastSlice, String symptom) {}

    private record Comparison(ApiTraffic now, ApiTraffic before, ApiTraffic othersNow, ApiTraffic othersBefore) {}

    NodeJudge(int node, RolloutTerms terms, TrafficHistory history, Watch.Baseline baseline) {
        this.node = node;
        this.terms = terms;
        this.history = history;
        this.before = baseline.traffic();
        this.slicesBefore = baseline.slices();
    }

    /** Judges the newest slice beside these nodes. Returns how the node does worse; empty if it does not. */
    Optional<String> evaluate(Collection<Integer> others) {
        slice++;
        Map<Integer, Traffic> last = history.last(1);
        Traffic now = own(last);
        total = Traffic.sum(Stream.of(total, now));
        recent.addFirst(now);
        if (recent.size() > TrafficHistory.SLICES) {
            recent.removeLast();
        }
        Map<Integer, Traffic> window = history.last(recent.size());
        Comparison ofClients = compare(last, others, Traffic::ofClients);
        hasNewErrors = false;
        for (String api : now.apis().keySet()) {
            if (now.api(api).requests() > 0) {
                Optional<String> errors = errors(api, compare(window, others, traffic -> traffic.api(api)));
                if (errors.isPresent()) {
                    return errors;
                }
                Comparison ofSlice = compare(last, others, traffic -> traffic.api(api));
                latency(api, ofSlice, ofClients);
                refusals(api, ofSlice);
            }
        }
        throughput(ofClients);
        connections(
                now.connections(),
                others.stream()
                        .mapToLong(
                                other -> last.getOrDefault(other, Traffic.NONE).connections())
                        .max()
                        .orElse(0));
        streaks.values().removeIf(streak -> slice - streak.lastSlice() >= LASTING_SLICES);
        return streaks.values().stream()
                .filter(streak -> streak.length() >= LASTING_SLICES)
                .map(Streak::symptom)
                .findFirst();
    }

    /** Whether there is a symptom that has not lasted long enough to tell. */
    boolean isInDoubt() {
        return hasNewErrors || !streaks.isEmpty();
    }

    /** The requests of clients since the change. */
    long requests() {
        return total.ofClients().requests();
    }

    String metrics() {
        ApiTraffic all = total.ofClients();
        return String.format(
                Locale.ROOT,
                "requests=%d errors=%d meanMs=%.2f meanMsBefore=%.2f",
                all.requests(),
                all.errors(),
                all.meanMs(),
                own(before).ofClients().meanMs());
    }

    private Optional<String> errors(String api, Comparison seen) {
        boolean isKnown = seen.before().results() >= FEW;
        double rate = isKnown
                ? seen.before().errorRate()
                        + Math.max(
                                0,
                                seen.othersNow().errorRate()
                                        - seen.othersBefore().errorRate())
                : Math.max(seen.before().errorRate(), seen.othersNow().errorRate());
        double limit = rate + terms.errorPercent() / PERCENT;
        if (seen.now().errorRate() <= limit) {
            return Optional.empty();
        }
        Predicate<Traffic> isOver = one -> one.api(api).errorRate() > limit;
        hasNewErrors |= recent.stream().limit(ERROR_SLICES).anyMatch(isOver);
        double expected = rate * seen.now().results();
        // Three standard deviations, of this count and of the one that the expectation rests on.
        double chance = 3
                * Math.sqrt(expected
                        * (1
                                + (double) seen.now().results()
                                        / Math.max(FEW, seen.before().results())));
        if (seen.now().errors() < expected + chance + FEW
                || recent.stream().filter(isOver).count() < ERROR_SLICES) {
            return Optional.empty();
        }
        return Optional.of(String.format(
                Locale.ROOT,
                "%s has %.1f%% errors (%d of %d), expected %.1f%%, limit %.1f%%",
                api,
                seen.now().errorRate() * PERCENT,
                seen.now().errors(),
                seen.now().results(),
                rate * PERCENT,
                limit * PERCENT));
    }

    /** If the other nodes have no requests of this API, the slowdown of all their requests is excused. */
    private void latency(String api, Comparison seen, Comparison ofClients) {
        double expectedMs = Math.max(UNKNOWN_MS, seen.othersNow().meanMs());
        if (seen.before().requests() >= FEW) {
            Comparison beside =
                    seen.othersBefore().requests() == 0 || seen.othersNow().requests() == 0 ? ofClients : seen;
            double drift = beside.othersBefore().ns() == 0
                    ? 1
                    : beside.othersNow().meanMs() / beside.othersBefore().meanMs();
            expectedMs = seen.before().meanMs() * Math.max(1, Math.max(drift, load(seen.now(), seen.before())));
        }
        double limitMs = expectedMs * terms.latencyFactor() + TOLERANCE_MS;
        observe(
                "latency of " + api,
                seen.now().meanMs() > limitMs,
                String.format(
                        Locale.ROOT,
                        "%s takes %.1f ms, expected %.1f ms, limit %.1f ms",
                        api,
                        seen.now().meanMs(),
                        expectedMs,
                        limitMs));
    }

    /** Even routine errors are a symptom if there is nothing else. But one client can ask for a missing topic forever. */
    private void refusals(String api, Comparison seen) {
        observe(
                "refusals of " + api,
                !api.equals(ApiKeys.METADATA.name)
                        && seen.now().results() > 0
                        && seen.before().successes() >= FEW
                        && seen.now().successRate() < COLLAPSED * seen.before().successRate()
                        && seen.othersNow().successRate() >= seen.othersBefore().successRate() / 2,
                api + " hardly succeeds any more");
    }

    private void throughput(Comparison seen) {
        double usual = seen.before().requests() / slicesBefore;
        double ofOthers = seen.othersBefore().requests() < FEW * slicesBefore
                ? 0
                : Math.min(1, load(seen.othersNow(), seen.othersBefore()));
        observe(
                "throughput",
                usual * ofOthers >= FEW && seen.now().requests() < COLLAPSED * usual * ofOthers,
                "it completes " + seen.now().requests() + " requests a second, expected "
                        + Math.round(usual * ofOthers));
    }

    private void connections(long now, long mostOfOthers) {
        double expected = Math.max(own(before).connections() / slicesBefore, (double) mostOfOthers);
        observe(
                "connections",
                now >= 2 * expected + FEW,
                "clients connect " + now + " times a second, expected " + Math.round(expected));
    }

    /** The requests of a slice as a multiple of those before. */
    private double load(ApiTraffic now, ApiTraffic earlier) {
        return now.requests() * slicesBefore / earlier.requests();
    }

    private void observe(String subject, boolean isWorse, String symptom) {
        Streak known = streaks.remove(subject);
        if (isWorse) {
            streaks.put(subject, new Streak(known == null ? 1 : known.length() + 1, slice, symptom));
        }
    }

    private Comparison compare(
            Map<Integer, Traffic> now, Collection<Integer> others, Function<Traffic, ApiTraffic> part) {
        Function<Map<Integer, Traffic>, ApiTraffic> ofOthers = all -> others.stream()
                .map(other -> all.getOrDefault(other, Traffic.NONE))
                .map(part)
                .reduce(ApiTraffic.NONE, ApiTraffic::plus);
        return new Comparison(
                part.apply(own(now)), part.apply(own(before)), ofOthers.apply(now), ofOthers.apply(before));
    }

    private Traffic own(Map<Integer, Traffic> all) {
        return all.getOrDefault(node, Traffic.NONE);
    }
}
