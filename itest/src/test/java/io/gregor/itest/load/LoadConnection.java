package io.gregor.itest.load;

import io.gregor.itest.load.Frames.Frame;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.network.ByteBufferSend;
import org.apache.kafka.common.network.KafkaChannel;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * One connection of a load. It sends its requests all at once, awaits their responses in the same order, pauses, and
 * begins again. Owned by the load's thread.
 */
final class LoadConnection {
    private final List<Frame> burst;
    private final LoadCounters counters;
    private final KafkaChannel channel;
    private final String name;
    private final Deque<Frame> awaited = new ArrayDeque<>();
    private int nextCorrelationId;
    private long sentNs;
    private long allowedWaitNs;
    private long doneNs = System.nanoTime();
    private int bursts;
    private boolean isDue;

    /** Connects, and sends nothing yet. */
    LoadConnection(Channels channels, List<Frame> burst, LoadCounters counters) throws IOException {
        this.burst = burst;
        this.counters = counters;
        channel = channels.connect(this);
        name = channel.id();
    }

    boolean isOpen() {
        return channel.isConnected();
    }

    /** Whether the connection is open and authenticated. */
    boolean isReady() {
        return channel.isConnected() && channel.ready();
    }

    boolean isWaiting() {
        return isDue || !awaited.isEmpty();
    }

    /** The number of completed bursts. */
    int bursts() {
        return bursts;
    }

    /** The {@link System#nanoTime} of the last response, or of the connect before the first response. */
    long doneNs() {
        return doneNs;
    }

    /** Sends a burst as soon as the connection is authenticated. No request may be in flight. */
    void sendBurst() throws IOException {
        isDue = !channel.ready();
        if (!isDue) {
            send(burst);
        }
    }

    /** Sends these requests. No request may be in flight. */
    void send(List<Frame> frames) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(
                frames.stream().mapToInt(frame -> frame.bytes().length).sum());
        int correlationId = nextCorrelationId;
        for (Frame frame : frames) {
            frame.put(out, correlationId++);
        }
        channel.setSend(new NetworkSend(name, new ByteBufferSend(out.flip())));
        awaited.addAll(frames);
        sentNs = System.nanoTime();
        allowedWaitNs = 0;
        write();
    }

    /** Handles an event of the selector. */
    void onReady() throws IOException {
        if (!channel.ready()) {
            authenticate();
        }
        if (isDue) {
            sendBurst();
        }
        write();
        read();
    }

    /** Continues the handshake, authentication or re-authentication. */
    void authenticate() throws IOException {
        try {
            channel.prepare();
            if (channel.ready()) {
                channel.maybeAddWriteInterestAfterReauth();
            }
        } catch (AuthenticationException refused) {
            throw new IOException(refused);
        }
    }

    /** Suspends all I/O until {@link #resume}. */
    void hold() {
        channel.selectionKey().interestOps(0);
    }

    boolean isHeld() {
        return channel.selectionKey().interestOps() == 0;
    }

    void resume() {
        if (channel.selectionKey().isValid() && isHeld()) {
            channel.selectionKey().interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        }
    }

    private void write() throws IOException {
        if (channel.hasSend() && channel.ready() && !channel.maybeBeginClientReauthentication(System::nanoTime)) {
            channel.write();
            channel.maybeCompleteSend();
        }
    }

    private void read() throws IOException {
        while (isReady() && channel.read() > 0) {
            NetworkReceive response = channel.maybeCompleteReceive();
            if (response != null) {
                onResponse(response.payload());
            }
        }
    }

    private void onResponse(ByteBuffer response) {
        Frame asked = awaited.poll();
        if (asked == null) {
            counters.failed(name + " got a response that it did not ask for");
            return;
        }
        int correlationId = nextCorrelationId++;
        allowedWaitNs += TimeUnit.MILLISECONDS.toNanos(asked.waitMs());
        doneNs = System.nanoTime();
        try {
            String errors = RawClient.errors(asked.key(), asked.version(), correlationId, response);
            if (errors.isEmpty()) {
                counters.answered(asked.key() == ApiKeys.PRODUCE, Math.max(0, doneNs - sentNs - allowedWaitNs));
            } else {
                counters.failed(name + " " + asked.key() + " " + errors);
            }
        } catch (RuntimeException notItsOwn) {
            counters.failed(name + " " + asked.key() + " " + notItsOwn.getMessage());
        }
        bursts += awaited.isEmpty() ? 1 : 0;
    }

    /** Counts the connection as dropped and its requests in flight as failed, then closes it. */
    void fault(String why) {
        counters.dropped(name + " " + why);
        if (isWaiting()) {
            counters.unanswered(awaited.size(), name + " has no response to " + awaited.size() + " requests");
        }
        close();
    }

    void close() {
        awaited.clear();
        isDue = false;
        try {
            channel.close();
        } catch (IOException gone) {
            counters.failed(name + " " + gone);
        }
    }
}
