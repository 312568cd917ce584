package io.gregor.transport.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.Role;
import io.gregor.internal.request.Connection;
import io.gregor.internal.request.FrameIntake;
import io.gregor.internal.request.FrameResult;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.transport.internal.limits.RequestMemoryPool;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.server.fault.FaultHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FrameDeliveryTest {
    private static final int FRAME_BYTES = 30;

    private final Metrics metrics = new Metrics();
    private final TransportContext transport = new TransportContext(
            Role.BROKER,
            FakeNodeConfig.of(),
            Fake.of(NodeFaults.class, Map.of("fatal", Fake.of(FaultHandler.class, Map.of()))),
            metrics);
    private final RequestMemoryPool memory = transport.memory();
    private final Intake intake = new Intake();
    private final FrameDelivery delivery = new FrameDelivery(
            transport.time(),
            transport.metrics().counters(),
            new InlineCall(transport.watchdog(), transport.frameBuffers(), stalled -> {}));

    /** Like dispatch, it wakes a handler thread only when it queues a request or the turn ends. */
    private static final class Intake implements FrameIntake {
        Supplier<FrameResult> outcome;
        boolean needsWakeUp;
        int endedTurns;

        @Override
        public FrameResult take(Connection connection, ByteBuffer frame, long nowNs, Runnable onRelease) {
            FrameResult result = outcome.get();
            needsWakeUp &= result != FrameResult.QUEUED;
            return result;
        }

        @Override
        public FrameResult takeInTurn(Connection connection, ByteBuffer frame, long nowNs, Runnable onRelease) {
            FrameResult result = outcome.get();
            needsWakeUp |= result == FrameResult.QUEUED;
            return result;
        }

        @Override
        public void endTurn() {
            needsWakeUp = false;
            endedTurns++;
        }
    }

    @BeforeEach
    void open() {
        memory.limit(1_000);
    }

    @AfterEach
    void close() {
        transport.close();
        metrics.close();
    }

    @Test
    void queuedRequestKeepsItsMemory() {
        deliver(false, () -> FrameResult.QUEUED);

        assertThat(memory.reservedBytes()).isEqualTo(FRAME_BYTES);
    }

    @Test
    void reauthenticationReleasesTheMemoryOfItsFrame() {
        deliver(false, () -> FrameResult.REAUTHENTICATE);

        assertThat(memory.reservedBytes()).isZero();
        assertThat(memory.reserve(2_000, () -> {}).isGranted())
                .as("a frame above the limit")
                .isTrue();
    }

    @Test
    void faultOfTheIntakeReleasesTheMemoryOfItsFrame() {
        assertThatThrownBy(() -> deliver(false, FrameDeliveryTest::fail)).hasMessage("planned");

        assertThat(memory.reservedBytes()).isZero();
    }

    @ParameterizedTest
    @EnumSource(FrameResult.class)
    void handlerIsWokenWhateverBecomesOfTheLastFrameOfATurn(FrameResult last) {
        deliver(true, () -> FrameResult.QUEUED);
        deliver(false, () -> last);

        delivery.settle();

        assertThat(intake.needsWakeUp).isFalse();
        assertThat(intake.endedTurns).isEqualTo(last == FrameResult.QUEUED ? 0 : 1);
    }

    @Test
    void handlerIsWokenThoughTheLastFrameOfATurnFails() {
        deliver(true, () -> FrameResult.QUEUED);
        assertThatThrownBy(() -> deliver(false, FrameDeliveryTest::fail)).hasMessage("planned");

        delivery.settle();

        assertThat(intake.needsWakeUp).isFalse();
    }

    @Test
    void handlerOfThePreviousDispatchIsWokenWhenItsSuccessorTakesAFrame() {
        deliver(true, () -> FrameResult.QUEUED);
        Intake successor = new Intake();
        successor.outcome = () -> FrameResult.QUEUED;

        delivery.moreFollow(false);
        delivery.deliver(successor, null, ByteBuffer.allocate(FRAME_BYTES), 0, () -> {});

        assertThat(intake.needsWakeUp).isFalse();
    }

    private void deliver(boolean moreFollow, Supplier<FrameResult> outcome) {
        RequestMemoryPool.Reservation held = memory.reserve(FRAME_BYTES, () -> {});
        intake.outcome = outcome;
        delivery.moreFollow(moreFollow);
        delivery.deliver(
                intake,
                null,
                ByteBuffer.allocate(FRAME_BYTES),
                transport.time().nanoseconds(),
                () -> memory.release(held));
    }

    private static FrameResult fail() {
        throw new IllegalStateException("planned");
    }
}
