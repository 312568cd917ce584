package io.gregor.example.echo.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;

/**
 * A client of the echo API (key 10000) over one PLAINTEXT connection. Owned by one thread.
 *
 * <p>It shows what a client of a new API needs: Kafka's framing (a four-byte length, then header and body), the
 * flexible headers (request header version 2, response header version 1), and an ApiVersions request to check that the
 * API is served. From a terminal:
 *
 * <pre>
 *  java -cp examples/example-echo.jar io.gregor.example.echo.client.EchoClient localhost:9092 hello
 * </pre>
 *
 * <p>This prints {@code hello} and exits with status 0. If the broker is unreachable or does not serve the API, it
 * prints the reason and exits with status 1.
 *
 * @see <a href="https://kafka.apache.org/protocol#protocol_messages">Kafka protocol, request and response headers</a>
 */
public final class EchoClient implements Closeable {
    /** The largest body that the client sends or accepts: 16 MiB. */
    public static final int LIMIT_BYTES = 16 * 1024 * 1024;

    private static final short API_KEY = 10_000;
    private static final short API_VERSION = 0;
    private static final short API_VERSIONS_KEY = 18;
    private static final String CLIENT_ID = "echo-client";
    private static final Duration TERMINAL_TIMEOUT = Duration.ofSeconds(10);

    private final DataInputStream in;
    private final DataOutputStream out;
    private final Closeable connection;
    private int correlationId;

    EchoClient(InputStream in, OutputStream out, Closeable connection) {
        this.in = new DataInputStream(in);
        this.out = new DataOutputStream(out);
        this.connection = connection;
    }

    /**
     * Connects to a broker.
     *
     * @param timeout for connecting, and for each response
     * @throws IOException if the connection is refused or times out
     */
    public static EchoClient connect(String host, int port, Duration timeout) throws IOException {
        int timeoutMs = Math.toIntExact(timeout.toMillis());
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMs);
            socket.connect(new InetSocketAddress(host, port), timeoutMs);
            return new EchoClient(socket.getInputStream(), socket.getOutputStream(), socket);
        } catch (IOException fault) {
            socket.close();
            throw fault;
        }
    }

    /** Whether ApiVersions lists the API. A broker without the API closes the connection on an echo request. */
    public boolean isServed() throws IOException {
        send(API_VERSIONS_KEY, false, new byte[0]);
        DataInputStream response = new DataInputStream(new ByteArrayInputStream(receive(false)));
        short error = response.readShort();
        if (error != 0) {
            throw new IOException("ApiVersions failed: errorCode=" + error);
        }
        boolean isServed = false;
        for (int left = response.readInt(); left > 0; left--) {
            short key = response.readShort();
            short min = response.readShort();
            short max = response.readShort();
            isServed |= key == API_KEY && min <= API_VERSION && API_VERSION <= max;
        }
        return isServed;
    }

    /**
     * Sends the bytes and returns the body of the response.
     *
     * @throws IllegalArgumentException if they are more than {@link #LIMIT_BYTES}
     * @throws IOException if the connection closes, as it does if the API is not served, or the response does not match
     *     the request
     */
    public byte[] echo(byte[] bytes) throws IOException {
        if (bytes.length > LIMIT_BYTES) {
            throw new IllegalArgumentException(
                    "too much to echo: bytes=" + bytes.length + " limitBytes=" + LIMIT_BYTES);
        }
        send(API_KEY, true, bytes);
        return receive(true);
    }

    /** Request header: key, version, correlation id, client id, and in a flexible one the number of tagged fields. */
    private void send(short key, boolean isFlexible, byte[] body) throws IOException {
        byte[] clientId = CLIENT_ID.getBytes(UTF_8);
        ByteArrayOutputStream frame = new ByteArrayOutputStream(body.length + 32);
        DataOutputStream fields = new DataOutputStream(frame);
        fields.writeShort(key);
        fields.writeShort(API_VERSION);
        fields.writeInt(++correlationId);
        fields.writeShort(clientId.length);
        fields.write(clientId);
        if (isFlexible) {
            fields.writeByte(0);
        }
        fields.write(body);
        out.writeInt(frame.size());
        frame.writeTo(out);
        out.flush();
    }

    /** Response header: correlation id, and in a flexible one the tagged fields. Returns what follows it. */
    private byte[] receive(boolean isFlexible) throws IOException {
        int size = in.readInt();
        if (size < 4 || size > LIMIT_BYTES + 32) {
            throw new IOException("not a Kafka response: sizeBytes=" + size);
        }
        byte[] frame = in.readNBytes(size);
        if (frame.length < size) {
            throw new EOFException("truncated response: sizeBytes=" + size + " receivedBytes=" + frame.length);
        }
        DataInputStream fields = new DataInputStream(new ByteArrayInputStream(frame));
        int receivedId = fields.readInt();
        if (receivedId != correlationId) {
            throw new IOException(
                    "response to another request: correlationId=" + receivedId + " expected=" + correlationId);
        }
        if (isFlexible) {
            for (int left = readVarint(fields); left > 0; left--) {
                readVarint(fields);
                fields.skipNBytes(readVarint(fields));
            }
        }
        return fields.readAllBytes();
    }

    /** Seven bits a byte, the lowest first. */
    private static int readVarint(DataInputStream from) throws IOException {
        int value = 0;
        for (int shift = 0; shift < 35; shift += 7) {
            int next = from.readUnsignedByte();
            value |= (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw new IOException("a number is longer than five bytes");
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }

    /** Sends the words and prints the response. Arguments: {@code HOST:PORT WORD...}. */
    public static void main(String[] arguments) {
        int colon = arguments.length < 2 ? -1 : arguments[0].lastIndexOf(':');
        if (colon < 0) {
            fail("two arguments are needed at least: HOST:PORT WORD...");
            return;
        }
        String words = String.join(" ", Arrays.copyOfRange(arguments, 1, arguments.length));
        String host = arguments[0].substring(0, colon);
        try (EchoClient client = connect(host, Integer.parseInt(arguments[0].substring(colon + 1)), TERMINAL_TIMEOUT)) {
            if (client.isServed()) {
                System.out.println(new String(client.echo(words.getBytes(UTF_8)), UTF_8));
            } else {
                fail("no echo here: copy examples/example-echo.jar to deploy/ of the broker");
            }
        } catch (IOException | IllegalArgumentException fault) {
            fail(arguments[0] + ": " + fault);
        }
    }

    private static void fail(String reason) {
        System.err.println("echo: " + reason);
        System.exit(1);
    }
}
