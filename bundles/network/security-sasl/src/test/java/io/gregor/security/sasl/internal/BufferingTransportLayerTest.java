package io.gregor.security.sasl.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BufferingTransportLayerTest {
    private final FakeLayer client = new FakeLayer();
    private final BufferingTransportLayer buffering = new BufferingTransportLayer(client.layer());

    @AfterEach
    void close() throws IOException {
        client.close();
    }

    @Test
    void hasNothingToReadWithoutAFrame() {
        assertThat(buffering.read(ByteBuffer.allocate(4))).isZero();
        assertThat(buffering.hasBytesBuffered()).isFalse();
    }

    @Test
    void isReadInPieces() {
        buffering.hold(ByteBuffer.wrap(new byte[] {1, 2, 3}));
        ByteBuffer first = ByteBuffer.allocate(2);
        ByteBuffer second = ByteBuffer.allocate(2);
        assertThat(buffering.read(new ByteBuffer[] {first, second})).isEqualTo(3);
        assertThat(second.flip()).isEqualTo(ByteBuffer.wrap(new byte[] {3}));
    }

    @Test
    void keepsWhatIsWrittenInItsOrder() throws IOException {
        buffering.write(new ByteBuffer[] {ByteBuffer.wrap(new byte[] {1}), ByteBuffer.wrap(new byte[] {2, 3})});
        buffering.write(ByteBuffer.wrap(new byte[] {4}));
        assertThat(client.takeSent().remaining()).isZero();
        assertThat(buffering.flush()).isTrue();
        assertThat(client.takeSent()).isEqualTo(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}));
    }

    @Test
    void waitsForRoomInTheSocket() throws IOException {
        buffering.write(ByteBuffer.wrap(new byte[] {1, 2, 3}));
        client.room(2);
        assertThat(buffering.flush()).isFalse();
        assertThat(client.isInterestedInWriting()).isTrue();
        client.room(10);
        assertThat(buffering.flush()).isTrue();
        assertThat(client.isInterestedInWriting()).isFalse();
        assertThat(client.takeSent()).isEqualTo(ByteBuffer.wrap(new byte[] {1, 2, 3}));
    }
}
