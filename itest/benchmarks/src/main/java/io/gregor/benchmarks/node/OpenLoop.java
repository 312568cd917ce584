package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Connection;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.ResponseCheck;
import io.gregor.benchmarks.cluster.Steps;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.HdrHistogram.Histogram;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sends requests at a fixed rate, whether or not the earlier ones are answered. Owned by its caller, which reads
 * the responses while a second thread writes; the two share only the sockets and the immutable {@link Schedule}.
 */
final class OpenLoop implements AutoCloseable {
    private static final Duration START_DELAY = Duration.ofMillis(10);
    private static final Duration FULL_SOCKET_WAIT = Duration.ofMillis(1);

    private final Selector selector = Selector.open();
    private final List<Line> lines = new ArrayList<>();

    /** A connection. The writing thread owns its frame, and the reading thread the rest. */
    private static final class Line {
        final int number;
        final Request request;
        final SocketChannel socket;
        final ByteBuffer frame;
        final ResponseCheck check;
        final ByteBuffer input = ByteBuffer.allocateDirect(65_536);
        int responses;

        Line(int number, Request request) throws IOException {
            this.number = number;
            this.request = request;
            socket = Connection.open(request.node());
            frame = request.directFrame();
            check = new ResponseCheck(request);
        }
    }

    /** Opens the connections, which take the requests in turn. */
    OpenLoop(List<Request> requests, int connections) throws IOException {
        for (int number = 0; number < connections; number++) {
            Line line = new Line(number, requests.get(number % requests.size()));
            lines.add(line);
            line.socket.register(selector, SelectionKey.OP_READ, line);
        }
    }

    /** Returns the latencies in nanoseconds. */
    Histogram run(int perSecond, int requests) throws Exception {
        lines.forEach(line -> line.responses = 0);
        Schedule schedule = new Schedule(System.nanoTime() + START_DELAY.toNanos(), perSecond, requests, lines.size());
        FutureTask<Schedule> writing = new FutureTask<>(() -> write(schedule));
        new Thread(writing, "open-loop").start();
        Histogram latencies = new Histogram(3);
        for (int answered = 0; answered < requests; ) {
            if (selector.select(Connections.SILENCE_LIMIT_MS) == 0) {
                throw new IllegalStateException(
                        "no response: timeoutMs=" + Connections.SILENCE_LIMIT_MS + " " + lines.get(0).request);
            }
            for (SelectionKey key : selector.selectedKeys()) {
                answered += read((Line) key.attachment(), schedule, latencies);
            }
            selector.selectedKeys().clear();
        }
        writing.get();
        return latencies;
    }

    /** Ends early with an exception when the sockets are closed. */
    private Schedule write(Schedule schedule) throws IOException {
        for (int index = 0; index < schedule.requests(); index++) {
            Steps.letPass(Duration.ofNanos(schedule.dueNs(index) - System.nanoTime()));
            Line line = lines.get(schedule.connection(index));
            line.socket.write(line.frame.clear().putInt(Request.CORRELATION_ID_POSITION, index));
            while (line.frame.hasRemaining()) {
                Steps.letPass(FULL_SOCKET_WAIT);
                line.socket.write(line.frame);
            }
        }
        return schedule;
    }

    /** Returns the number of complete responses. */
    private static int read(Line line, Schedule schedule, Histogram latencies) throws IOException {
        ByteBuffer input = line.input;
        if (line.socket.read(input) < 0) {
            throw new EOFException("the node closed a connection: " + line.request);
        }
        long nowNs = System.nanoTime();
        int before = line.responses;
        input.flip();
        while (input.remaining() >= Integer.BYTES
                && input.remaining() >= Integer.BYTES + input.getInt(input.position())) {
            int length = input.getInt();
            int index = schedule.index(line.number, line.responses++);
            Errors error = line.check.check(input.slice(input.position(), length), index);
            if (error != Errors.NONE) {
                throw new IllegalStateException("a request failed: error=" + error + " " + line.request);
            }
            input.position(input.position() + length);
            if (schedule.isMeasured(index)) {
                latencies.recordValue(schedule.latencyNs(index, nowNs));
            }
        }
        input.compact();
        return line.responses - before;
    }

    @Override
    public void close() throws IOException {
        selector.close();
        for (Line line : lines) {
            line.socket.close();
        }
    }
}
