package io.gregor.relay.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.transport.ConnectionRouter.Route;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLParameters;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The greetings are the JDK's, cut into records and pieces at random. {@code -Dgregor.fuzz.rounds} makes the runs longer. */
class ClientHelloTest {
    private static final String NAME = "b2.kafka.example.com";
    private static final int ROUNDS = Integer.getInteger("gregor.fuzz.rounds", 20_000);

    private final Random random = new Random(Long.getLong("gregor.fuzz.seed", 1));
    private final List<String> names = new ArrayList<>();

    /** Returns the message, without the header of its record. */
    private static byte[] hello(String protocol, @Nullable String name, int paddingBytes) throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {protocol});
        parameters.setServerNames(name == null ? List.of() : List.of(new SNIHostName(name)));
        parameters.setApplicationProtocols(
                Collections.nCopies(paddingBytes / 250, "p".repeat(249)).toArray(String[]::new));
        engine.setSSLParameters(parameters);
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        do {
            ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), record);
            message.write(record.array(), ClientHello.HEADER_BYTES, record.position() - ClientHello.HEADER_BYTES);
        } while (engine.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_WRAP);
        return message.toByteArray();
    }

    private byte[] inRecords(byte[] message, int leastBytes, int mostBytes) {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        for (int at = 0; at < message.length; ) {
            int count = Math.min(message.length - at, random.nextInt(leastBytes, mostBytes + 1));
            records.writeBytes(new byte[] {22, 3, 1, (byte) (count >> 8), (byte) count});
            records.write(message, at, count);
            at += count;
        }
        return records.toByteArray();
    }

    private @Nullable Route read(byte[] bytes, int largestPiece, ScriptedSocket socket) throws IOException {
        FirstBytes.Listener listener = new FirstBytes.Listener(
                "EXTERNAL", new RelayProof("c", 1, null, null), name -> names.add(name) ? 2 : -1, () -> {});
        FirstBytes greeting =
                new FirstBytes(listener, new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), false);
        Route route = null;
        for (int at = 0; at < bytes.length && route == null; ) {
            int count = Math.min(bytes.length - at, random.nextInt(largestPiece) + 1);
            route = greeting.read(socket.arrive(bytes, at, count));
            at += count;
        }
        return route;
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.3, 0, 1", "TLSv1.2, 0, 1", "TLSv1.3, 30000, 20"})
    void theNameIsFoundHoweverTheGreetingIsCut(String protocol, int paddingBytes, int leastRecordBytes)
            throws Exception {
        byte[] message = hello(protocol, NAME, paddingBytes);
        for (int round = 0; round < 200; round++) {
            byte[] records = inRecords(message, leastRecordBytes, round % 2 == 0 ? 16_384 : 40);

            Route route = read(records, round % 3 == 0 ? 3 : 70_000, new ScriptedSocket());

            assertThat(route).isNotNull().extracting(Route::read).isEqualTo(ByteBuffer.wrap(records));
        }
        assertThat(names).hasSize(200).containsOnly(NAME);
    }

    @Test
    void nothingIsReadBeyondTheGreeting() throws Exception {
        byte[] records = inRecords(hello("TLSv1.3", null, 0), 16_384, 16_384);
        ScriptedSocket socket = new ScriptedSocket().arrive(records);

        assertThat(read(new byte[] {20}, 1, socket)).isNotNull();

        assertThat(socket.unreadBytes()).isOne();
        assertThat(names).containsExactly("");
    }

    @Test
    void whatIsNoTlsIsLeftToTheListener() throws IOException {
        assertThat(read(Utils.utf8("GET / HTTP/1.1\r\n"), 99, new ScriptedSocket()))
                .isNotNull();
        assertThat(names).containsExactly("");
    }

    @Test
    void aGreetingWithoutEndIsRefusedAtTheLimit() {
        byte[] message = new byte[2 * ClientHello.MAX_BYTES];
        ByteBuffer.wrap(message).putInt(0x01ffffff);

        assertThatThrownBy(() -> read(inRecords(message, 1, 16_384), 9_000, new ScriptedSocket()))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("is too large");
    }

    @Test
    void aDamagedGreetingIsPassedOnUnchangedOrAwaited() throws Exception {
        byte[] message = hello("TLSv1.3", NAME, 0);
        int awaited = 0;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] records = inRecords(message, 1, random.nextBoolean() ? 16_384 : 200);
            for (int left = random.nextInt(1, 6); left > 0; left--) {
                records[random.nextInt(records.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt() : -random.nextInt(2));
            }

            Route route = read(records, 600, new ScriptedSocket());

            if (route == null) {
                awaited++;
            } else {
                assertThat(route.read())
                        .isEqualTo(ByteBuffer.wrap(records, 0, route.read().remaining()));
            }
        }
        assertThat(awaited).isPositive();
        assertThat(names)
                .as("the damage reaches each part")
                .contains(NAME, "")
                .anyMatch(name -> name.length() == NAME.length() && !name.equals(NAME));
    }
}
