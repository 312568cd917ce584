package io.gregor.testkit;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * A blocking connection that sends frames or arbitrary bytes, and reads frames. It never retries and never reads ahead.
 * Owned by one thread, or by one that sends and one that reads; any thread may close it.
 */
public final class RawClient implements Closeable {
    /** In the requests whose header this class makes. */
    public static final String CLIENT_ID = "itest";

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final String HERE = "127.0.0.1";

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;

    private RawClient(Socket socket) throws IOException {
        this.socket = socket;
        in = new DataInputStream(socket.getInputStream());
        out = socket.getOutputStream();
    }

    /** A connection to 127.0.0.1; reads fail after 10 seconds. */
    public static RawClient connect(int port) throws IOException {
        return connect(HERE, HERE, port);
    }

    /** Connects between other loopback addresses, such as 127.0.0.2. */
    public static RawClient connect(String from, String host, int port) throws IOException {
        Socket socket = new Socket();
        try {
            if (!from.equals(HERE)) {
                socket.bind(new InetSocketAddress(from, 0));
            }
        } catch (IOException fault) {
            socket.close();
            throw fault;
        }
        return connect(socket, new InetSocketAddress(host, port), LIMIT, LIMIT);
    }

    /**
     * Connects a new socket, which may be one for TLS, and closes it if that fails.
     *
     * @param readLimit for each read; zero means none
     */
    public static RawClient connect(Socket socket, InetSocketAddress to, Duration connectLimit, Duration readLimit)
            throws IOException {
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(Math.toIntExact(readLimit.toMillis()));
            socket.connect(to, Math.toIntExact(connectLimit.toMillis()));
            return new RawClient(socket);
        } catch (IOException fault) {
            socket.close();
            throw fault;
        }
    }

    /** Takes a socket that is connected, such as one for TLS on top of another. */
    public static RawClient over(Socket connected) throws IOException {
        return new RawClient(connected);
    }

    /** Whether an ApiVersions request gets a response within two seconds. */
    public static boolean responds(int port) {
        Duration limit = Duration.ofSeconds(2);
        try (RawClient client =
                connect(new Socket(), new InetSocketAddress(InetAddress.getLoopbackAddress(), port), limit, limit)) {
            client.send(new ApiVersionsRequest.Builder().build((short) 3), 0);
            client.readFrame();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Sends bytes as they are, no length in front. */
    public void sendBytes(byte... bytes) throws IOException {
        out.write(bytes);
        out.flush();
    }

    /** Sends the length, then these bytes. */
    public void sendFrame(byte... body) throws IOException {
        sendBytes(frame(ByteBuffer.wrap(body)).array());
    }

    /** A new buffer with the length of the parts, and then the parts. Their positions stay. */
    public static ByteBuffer frame(ByteBuffer... parts) {
        int size = Stream.of(parts).mapToInt(ByteBuffer::remaining).sum();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
        Stream.of(parts).forEach(part -> frame.put(part.duplicate()));
        return frame.flip();
    }

    /** Sends a request with this header. */
    public void send(RequestHeader header, AbstractRequest request) throws IOException {
        sendBytes(frame(request.serializeWithHeader(header)).array());
    }

    /** Sends a request with its header and length. */
    public void send(AbstractRequest request, int correlationId) throws IOException {
        sendFrame(bytes(request, correlationId));
    }

    /** The bytes of a request after the length: header and body. */
    public static byte[] bytes(AbstractRequest request, int correlationId) {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), CLIENT_ID, correlationId);
        ByteBuffer bytes = request.serializeWithHeader(header);
        byte[] body = new byte[bytes.remaining()];
        bytes.get(body);
        return body;
    }

    /** Reads one frame, without its length. */
    public ByteBuffer readFrame() throws IOException {
        byte[] length = new byte[Integer.BYTES];
        in.readFully(length); // readInt would make a system call for each byte
        byte[] body = new byte[ByteBuffer.wrap(length).getInt()];
        in.readFully(body);
        return ByteBuffer.wrap(body);
    }

    /** Reads and parses the next response; fails if it has another correlation id. */
    public AbstractResponse receive(ApiKeys key, short version, int correlationId) throws IOException {
        ByteBuffer frame = readFrame();
        RequestHeader header = new RequestHeader(key, version, CLIENT_ID, correlationId);
        return AbstractResponse.parseResponse(frame, header);
    }

    /** Parses a response and returns its error counts as text; empty if it has no error. */
    public static String errors(ApiKeys key, short version, int correlationId, ByteBuffer frame) {
        RequestHeader header = new RequestHeader(key, version, CLIENT_ID, correlationId);
        Map<Errors, Integer> counts =
                AbstractResponse.parseResponse(frame, header).errorCounts();
        return counts.keySet().stream().allMatch(Errors.NONE::equals) ? "" : counts.toString();
    }

    /** Sends a request and reads its response. */
    public AbstractResponse call(AbstractRequest request, int correlationId) throws IOException {
        send(request, correlationId);
        return receive(request.apiKey(), request.version(), correlationId);
    }

    /** Reads until the other side closes; true if it did so without sending anything more. */
    public boolean isClosedByPeer() throws IOException {
        try {
            return in.read() < 0;
        } catch (EOFException | SocketException closed) {
            return true;
        }
    }

    /** Reads what comes until the other side closes; a reset fails. */
    public byte[] readUntilClosed() throws IOException {
        return in.readAllBytes();
    }

    /** Shuts down the sending direction (FIN); reading remains possible. */
    public void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** Closes with a reset (RST) instead of a FIN. */
    public void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    /** The local port, which is part of the connection's id. */
    public int localPort() {
        return socket.getLocalPort();
    }

    /** Whether this side has closed the connection. */
    public boolean isClosed() {
        return socket.isClosed();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
