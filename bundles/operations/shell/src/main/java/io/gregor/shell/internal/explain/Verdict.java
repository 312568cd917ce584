package io.gregor.shell.internal.explain;

import static io.gregor.shell.internal.explain.Phrases.count;
import static io.gregor.shell.internal.explain.Phrases.time;

import io.gregor.shell.internal.Caller;
import io.gregor.shell.internal.explain.Finding.Cause;
import io.gregor.shell.internal.watch.ClusterWatch;
import io.gregor.shell.internal.watch.NodeReport;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.image.ClientQuotasImage;

/** Puts the causes in order, or says that there is none. Immutable. */
final class Verdict {
    private static final int FEWEST_REQUESTS = 3;

    private Verdict() {}

    /** At least one finding, and at most one of each kind. What stops a client comes before what delays it. */
    static List<Finding> of(ClusterWatch.Result seen, Caller user, ClientQuotasImage quotas) {
        Collection<NodeReport> reports = seen.reports().values();
        List<ApiTotal> apis = ApiTotal.of(reports);
        Map<Cause, Finding> found = new LinkedHashMap<>();
        Stream.of(
                        reports.stream().flatMap(new Failures(user)::missingAcls),
                        reports.stream().flatMap(report -> Habits.rebalances(report, user)),
                        new BrokerCauses(user, quotas).of(seen.reports()),
                        Failures.errors(apis),
                        Habits.reconnects(reports, apis).stream(),
                        Habits.tinyBatches(reports).stream())
                .flatMap(findings -> findings)
                .sorted(Comparator.comparing(finding -> finding.cause() == Cause.UNKNOWN))
                .forEachOrdered(finding -> found.putIfAbsent(finding.cause(), finding));
        return found.isEmpty() ? List.of(withoutCause(seen, apis)) : List.copyOf(found.values());
    }

    private static Finding withoutCause(ClusterWatch.Result seen, List<ApiTotal> apis) {
        Collection<NodeReport> reports = seen.reports().values();
        if (!seen.missing().isEmpty()) {
            return new Finding(
                    Cause.UNKNOWN,
                    "cannot tell: nothing was found, but broker "
                            + seen.missing().firstKey() + " has not reported in full",
                    "check that broker with `node:list`, because the client may be waiting for it too");
        }
        long requests = reports.stream().mapToLong(NodeReport::requests).sum();
        long connections = reports.stream()
                .mapToLong(report -> report.load().connections())
                .sum();
        if (requests + connections == 0) {
            List<String> similar = reports.stream()
                    .flatMap(report -> report.load().similarClientIds().stream())
                    .distinct()
                    .limit(3)
                    .toList();
            return new Finding(
                    Cause.UNKNOWN,
                    "cannot tell: no broker has a connection or a request of " + seen.name(),
                    (similar.isEmpty()
                                    ? "`connection:list` shows who is connected"
                                    : "similar client ids are " + String.join(", ", similar))
                            + "; a client that cannot connect or log in is not seen here");
        }
        if (requests < FEWEST_REQUESTS) {
            return new Finding(
                    Cause.UNKNOWN,
                    "cannot tell from " + count(requests, "request"),
                    "watch longer with `--for 1m`; if it has work to do, it is held up before it sends");
        }
        ApiTotal main = Collections.max(apis, Comparator.comparingDouble(ApiTotal::perS));
        return new Finding(
                Cause.NONE,
                "none in the brokers, which answer its " + main.name() + " requests in " + time(main.percentileNs(50))
                        + " (median)",
                "look at the application and its network" + hint(main.name()));
    }

    private static String hint(String api) {
        if (api.equals(ApiKeys.PRODUCE.name)) {
            return "; a producer that waits after each record also waits linger.ms each time";
        }
        return api.equals(ApiKeys.FETCH.name)
                ? "; a long poll ends as soon as there are fetch.min.bytes of records"
                : "";
    }
}
