package io.gregor.dispatch.internal.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.dispatch.internal.request.FilterDelays;
import io.gregor.dispatch.internal.request.Watchers;
import io.gregor.internal.dispatch.FilterRow;
import io.gregor.internal.dispatch.RequestWatcher;
import io.gregor.internal.dispatch.TimedRequest;
import io.gregor.testing.Fake;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WatchedRequestsTest extends RecordFiltersFixture {
    private static final long MS = 1_000_000;

    private final AtomicLong nowNs = new AtomicLong(1);
    private final CompletableFuture<String> answer = new CompletableFuture<>();
    private final List<TimedRequest> seen = new ArrayList<>();
    private final RequestWatcher watcher = Fake.of(
            RequestWatcher.class,
            (proxy, method, arguments) ->
                    !method.getName().equals("completed") || seen.add((TimedRequest) arguments[0]));

    @BeforeEach
    void useClock() {
        node.clockNs = nowNs::get;
    }

    @Test
    void aWaitThatBeganBeforeTheWatchBelongsToItsFilterAndNotToTheHandler() {
        node.filters.add(
                Filters.onRequest(request -> request.suspend(answer, TIMEOUT, any -> {})), FilterFixture.HEARTBEAT);
        node.heartbeat();
        nowNs.addAndGet(500 * MS);
        node.dispatcher.watchers().add(watcher);
        answer.complete("yes");
        node.runOne();
        node.posted().completed(nowNs.get());

        assertThat(seen.get(0).filterNs().values()).containsExactly(500 * MS);
        assertThat(seen.get(0).remoteNs()).isZero();
        assertThat(node.filters.registry.rows().get(0).delays())
                .isEqualTo(new FilterRow.Delays(1, 500 * MS, 1, 500 * MS));
    }

    @Test
    void theWaitForAThreadAfterAFilterIsQueueTime() {
        node.filters.add(
                Filters.onRequest(request -> request.suspend(answer, TIMEOUT, any -> {})), FilterFixture.HEARTBEAT);
        node.dispatcher.watchers().add(watcher);
        node.heartbeat();
        answer.complete("yes");
        nowNs.addAndGet(300 * MS);
        node.runOne();
        node.posted().completed(nowNs.get());

        assertThat(seen.get(0).queueNs()).isEqualTo(300 * MS);
        assertThat(seen.get(0).remoteNs()).isZero();
    }

    @Test
    void partitionsThatWaitTogetherCountOnce() {
        add(onWrite(records -> records.suspend(answer, TIMEOUT, any -> {})));
        write("t1", "t2", "t3");
        nowNs.addAndGet(500 * MS);
        answer.complete("yes");
        node.runOne();
        nowNs.addAndGet(2_000 * MS);

        Watchers.showInFlight(node.connection.inFlight, watcher, seen::add);

        assertThat(seen.get(0).filterNs().values()).containsExactly(500 * MS);
        assertThat(seen.get(0).remoteNs()).isEqualTo(2_000 * MS);
    }

    @Test
    void aResponseThatIsNeverReadIsSeenInFlight() {
        node.heartbeat();
        node.posted().dequeued(nowNs.get());
        nowNs.addAndGet(9_000 * MS);

        Watchers.showInFlight(node.connection.inFlight, watcher, seen::add);

        assertThat(seen.get(0).sendNs()).isEqualTo(9_000 * MS);
    }

    @Test
    void aQuickRequestThatNobodyWatchesGetsNoNotes() {
        node.filters.add(Filters.onRequest(request -> {}), FilterFixture.HEARTBEAT);
        node.heartbeat();

        assertThat(node.error()).isEqualTo(Errors.NONE);
        assertThat(node.completed.get(0).notes()).isNull();
    }

    @Test
    void aWatcherThatThrowsFailsNoRequest() {
        node.dispatcher.watchers().add(Fake.of(RequestWatcher.class, (proxy, method, arguments) -> {
            throw new IllegalStateException("broken");
        }));
        node.heartbeat();

        assertThat(node.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aDelayIsRecentForAMinute() {
        FilterDelays delays = new FilterDelays(nowNs::get);
        delays.waited(500 * MS);
        delays.delayed(MS);
        nowNs.addAndGet(59_000 * MS);
        assertThat(delays.totals().recent()).isOne();

        nowNs.addAndGet(1_000 * MS);
        assertThat(delays.totals()).isEqualTo(new FilterRow.Delays(1, 500 * MS, 0, 0));
    }
}
