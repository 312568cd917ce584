package io.gregor.shell.internal.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/** Counts the rebalances of one group, from the requests of all its members. Shared: any thread. */
final class GroupTally {
    @GuardedBy("this")
    private int epoch;

    @GuardedBy("this")
    private int rebalances;

    @GuardedBy("this")
    private int joinsAndLeaves;

    @GuardedBy("this")
    private @Nullable Client restless;

    @GuardedBy("this")
    private String reason = "";

    synchronized void add(RequestContext context, GroupRequest request) {
        if (request.epoch() > epoch) {
            rebalances += epoch == 0 ? 0 : 1;
            epoch = request.epoch();
        }
        if (request.joinsOrLeaves()) {
            joinsAndLeaves++;
            restless = Client.of(context);
            reason = request.reason().isEmpty() ? reason : Client.cut(request.reason());
        }
    }

    synchronized NodeReport.Rebalances report(String group) {
        return new NodeReport.Rebalances(Client.cut(group), rebalances, joinsAndLeaves, restless, reason);
    }
}
