package io.gregor.dispatch.internal;

import io.gregor.api.FilteredRequest;
import io.gregor.api.FilteredResponse;
import io.gregor.api.RequestFilter;
import io.gregor.dispatch.internal.request.ConnectionSource;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.request.ParsedFrame;
import io.gregor.internal.request.OutgoingResponse;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.server.common.RequestLocal;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures a request from the moment a handler thread takes it until its response is posted: with filters that inspect
 * it and let it pass, without filters, and without the filter look-up. Owned by the thread of the benchmark.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class FilterBenchmark {
    private static final short VERSION = 4;

    /** How many filters there are. */
    @Param({"0", "1", "5"})
    public int filters;

    /** Whether they see the response, too. */
    @Param({"request", "request+response"})
    public String sees = "request";

    private final BenchedDispatch node = new BenchedDispatch();
    private final BenchedConnection connection = new BenchedConnection();
    private final RequestLocal local = RequestLocal.noCaching();
    private final ByteBuffer frame = ByteBuffer.allocate(64);
    private final ByteBuffer response = MessageUtil.toByteBufferAccessor(new HeartbeatResponseData(), VERSION)
            .buffer();
    private final ParsedFrame parsed = new ParsedFrame(
            new RequestContext(
                    new RequestHeader(ApiKeys.HEARTBEAT, VERSION, "bench", 7),
                    connection.id(),
                    connection.clientAddress(),
                    Optional.of(connection.clientPort()),
                    connection.principal(),
                    connection.listener(),
                    connection.protocol(),
                    ClientInformation.EMPTY,
                    false,
                    Optional.empty()),
            new HeartbeatRequest.Builder(new HeartbeatRequestData().setGroupId("g")).build(VERSION),
            0,
            64);

    /** Registers the filters and a handler that responds at once. */
    @Setup
    public void set() {
        node.serve(ApiKeys.HEARTBEAT.id, request -> request.respondBytes(response));
        for (int i = 0; i < filters; i++) {
            node.filter(ApiKeys.HEARTBEAT.id, sees.equals("request") ? new Looking() : new LookingBothWays());
        }
    }

    /** Stops the watchdog. */
    @TearDown
    public void close() {
        node.close();
    }

    /** The normal path of a request. */
    @Benchmark
    public OutgoingResponse dispatched() {
        DispatchedRequest request = request();
        request.useLocal(local);
        node.dispatcher().serve(request);
        return connection.posted();
    }

    /** The baseline: calls the handler without looking up filters. */
    @Benchmark
    public OutgoingResponse withoutTheQuestion() {
        DispatchedRequest request = request();
        request.useLocal(local);
        node.dispatcher().handle(request, 0);
        return connection.posted();
    }

    private DispatchedRequest request() {
        return new ConnectionSource(connection, frame, BenchedConnection.NOTHING)
                .newRequest(node.dispatcher(), parsed, 1, false);
    }

    /** Looks at requests. Shared: any thread. */
    private static class Looking implements RequestFilter {
        private volatile int seen;

        @Override
        public void filterRequest(FilteredRequest request) {
            if (request.apiVersion() > VERSION) {
                seen = request.body(HeartbeatRequest.class).data().generationId();
            }
        }

        int seen() {
            return seen;
        }
    }

    /** Looks at responses, too. Shared: any thread. */
    private static final class LookingBothWays extends Looking {
        @Override
        public void filterResponse(FilteredResponse response) {
            if (response.apiVersion() > VERSION) {
                throw new IllegalStateException("seen " + seen());
            }
        }
    }
}
