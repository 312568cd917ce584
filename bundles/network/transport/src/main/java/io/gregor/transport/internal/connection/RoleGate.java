package io.gregor.transport.internal.connection;

import io.gregor.internal.dispatch.ApiVersionsResponses;
import io.gregor.internal.request.FrameIntake;
import io.gregor.internal.resident.transport.ConnectionState;
import io.gregor.internal.transport.RequestGate;
import io.gregor.transport.internal.DynamicServiceHolder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link RequestGate} of one role. Shared: any thread; processors ask it for every frame. */
public final class RoleGate implements RequestGate {
    private static final Logger LOGGER = LoggerFactory.getLogger(RoleGate.class);
    private static final int CORRELATION_ID_AT = 2 * Short.BYTES;
    private static final long TURN_LIMIT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final RoleProcessors processors;
    private final DynamicServiceHolder<FrameIntake> intake;
    private final DynamicServiceHolder<ApiVersionsResponses> versions;
    private volatile @Nullable IntPredicate held;
    private volatile @Nullable FrameIntake kept;

    /** The connection that has sent the latest {@link #TRIAL}. A broken dispatch may not have noted its request. */
    private volatile @Nullable ClientConnection trial;

    /** Handshakes go on while the handlers are away, and must see the APIs that will come back. */
    private volatile @Nullable ApiVersionsResponses versionsBefore;

    RoleGate(
            RoleProcessors processors,
            DynamicServiceHolder<FrameIntake> intake,
            DynamicServiceHolder<ApiVersionsResponses> versions) {
        this.processors = processors;
        this.intake = intake;
        this.versions = versions;
    }

    /** What takes the connection's complete frame; null if it must wait. */
    @Nullable
    FrameIntake receiver(ClientConnection connection) {
        FrameIntake registered = intake.current(); // first, since it is only unregistered after it is kept
        FrameIntake previous = kept;
        IntPredicate keys = held;
        if (keys == null && previous == null) {
            return registered;
        }
        int key = apiKey(connection.frames().lend());
        if (keys != null && keys.test(key)) {
            return null;
        }
        if (key == TRIAL) {
            trial = connection;
            return registered;
        }
        return previous == null ? registered : previous;
    }

    private static int apiKey(ByteBuffer frame) {
        if (frame.remaining() < CORRELATION_ID_AT + Integer.BYTES) {
            return -1;
        }
        short key = frame.getShort(0);
        if (key == ApiKeys.PRODUCE.id && frame.getInt(CORRELATION_ID_AT) == PLUGIN_APPEND) {
            return ApiKeys.WRITE_TXN_MARKERS.id;
        }
        return key == ApiKeys.API_VERSIONS.id && frame.getInt(CORRELATION_ID_AT) == TRIAL ? TRIAL : key;
    }

    /** What responds to ApiVersions before authentication; null if nothing does. */
    @Nullable
    ApiVersionsResponses versions() {
        ApiVersionsResponses before = versionsBefore;
        return before == null ? versions.current() : before;
    }

    @Override
    public synchronized void hold(IntPredicate apiKeys) {
        keepVersions();
        held = apiKeys;
        awaitTurn();
    }

    /** The keys that are held; null if the gate is open. */
    public @Nullable IntPredicate held() {
        return held;
    }

    @Override
    public synchronized void keepDispatch() {
        keepVersions();
        kept = intake.current();
    }

    private void keepVersions() {
        ApiVersionsResponses now = versions.current();
        if (versionsBefore == null && now != null) {
            versionsBefore = frozen(now);
        }
    }

    private void awaitTurn() {
        processors.poke();
        long endNs = System.nanoTime() + TURN_LIMIT_NS;
        while (processors.all().stream().anyMatch(Processor::isPoked) && endNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private static ApiVersionsResponses frozen(ApiVersionsResponses now) {
        List<ApiVersionsResponse> byVersion = IntStream.rangeClosed(0, ApiKeys.API_VERSIONS.latestVersion())
                .mapToObj(version -> now.response((short) version))
                .toList();
        return version -> byVersion.get(Math.max(0, Math.min(version, byVersion.size() - 1)));
    }

    @Override
    public Set<Short> completeEarly(IntPredicate apiKeys) {
        Set<Short> keys = new TreeSet<>();
        inFlight(apiKeys).forEach(connection -> {
            keys.add(connection.exchange().lastApiKey());
            connection.forceComplete();
        });
        return keys;
    }

    @Override
    public Set<Short> slow(IntPredicate apiKeys, Duration age) {
        long nowNs = System.nanoTime();
        return inFlight(apiKeys)
                .filter(connection -> nowNs - connection.lastActiveNs() > age.toNanos())
                .map(connection -> connection.exchange().lastApiKey())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void closeUnanswered(IntPredicate apiKeys) {
        inFlight(apiKeys).forEach(connection -> {
            LOGGER.warn(
                    "a connection is closed, because its request does not end: connection={} apiKey={} request={}",
                    connection,
                    connection.exchange().lastApiKey(),
                    connection.requestInFlight());
            connection.orderClose();
        });
    }

    /** A response that is being written needs no other bundle. Its state is read without a lock, so callers ask again. */
    private Stream<ClientConnection> inFlight(IntPredicate apiKeys) {
        return processors.connections().filter(connection -> {
            ConnectionState.Exchange now = connection.exchange();
            int key = connection.equals(trial) ? TRIAL : now.lastApiKey();
            return now.isResponsePending() && !connection.writer().isBusy() && apiKeys.test(key);
        });
    }

    @Override
    public synchronized void open() {
        kept = null;
        held = null;
        trial = null;
        versionsBefore = null;
        awaitTurn();
    }
}
