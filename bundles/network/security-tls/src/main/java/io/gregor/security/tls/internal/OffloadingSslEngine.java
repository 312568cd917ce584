package io.gregor.security.tls.internal;

import io.gregor.api.security.SecuredConnection;
import io.gregor.boringssl.DelegatingSslEngine;
import io.gregor.internal.login.NoKafkaClient;
import io.gregor.shared.network.ForeignProtocol;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * An SSL engine that runs its delegated tasks (key exchange, certificate checks) on a handshake thread. Owned by the
 * processor thread.
 *
 * <p>Kafka's transport layer would run delegated tasks inline, so this engine returns none to it. It reports NEED_TASK
 * until the task is done and the layer is called again. A running task locks the wrapped engine, so that engine is not
 * called meanwhile.
 */
final class OffloadingSslEngine extends DelegatingSslEngine {
    /** TLS 1.3 has no renegotiation, but its post-handshake messages look like one. */
    private static final String TLS_13 = "TLSv1.3";

    private static final SSLEngineResult NOTHING_DONE =
            new SSLEngineResult(SSLEngineResult.Status.OK, HandshakeStatus.NEED_TASK, 0, 0);

    private final SSLEngine engine;
    private final SecuredConnection connection;
    private volatile boolean isTaskRunning;
    private boolean allowsHandshakeMessages = true;

    OffloadingSslEngine(SSLEngine engine, SecuredConnection connection) {
        super(engine);
        this.engine = engine;
        this.connection = connection;
    }

    /** Submits the wrapped engine's tasks to a handshake thread and always returns null. */
    @Override
    public @Nullable Runnable getDelegatedTask() {
        if (isTaskRunning) {
            return null;
        }
        Runnable task = engine.getDelegatedTask();
        if (task != null) {
            isTaskRunning = true;
            connection.aside(() -> run(task));
        }
        return null;
    }

    private void run(Runnable first) {
        for (Runnable task = first; task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        isTaskRunning = false;
    }

    @Override
    public HandshakeStatus getHandshakeStatus() {
        return isTaskRunning ? HandshakeStatus.NEED_TASK : engine.getHandshakeStatus();
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer source, ByteBuffer target) throws SSLException {
        return isTaskRunning ? NOTHING_DONE : noted(engine.wrap(source, target));
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] sources, int offset, int length, ByteBuffer target) throws SSLException {
        return isTaskRunning ? NOTHING_DONE : noted(engine.wrap(sources, offset, length, target));
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer source, ByteBuffer target) throws SSLException {
        try {
            return isTaskRunning ? NOTHING_DONE : received(engine.unwrap(source, target));
        } catch (SSLException refused) {
            throw explained(refused, source);
        }
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer source, ByteBuffer[] targets, int offset, int length) throws SSLException {
        return isTaskRunning ? NOTHING_DONE : received(engine.unwrap(source, targets, offset, length));
    }

    /** Keeps the engine's words, by which Kafka's transport layer knows a client that does not speak TLS. */
    private static SSLException explained(SSLException refused, ByteBuffer unread) {
        return ForeignProtocol.of(unread.remaining() < Integer.BYTES ? 0 : unread.getInt(unread.position()))
                .filter(protocol -> protocol != ForeignProtocol.TLS)
                .map(protocol -> {
                    SSLException explained =
                            new SSLException(refused.getMessage() + " " + protocol.explanation(), refused);
                    return protocol.mayBeKafkaClient() ? explained : NoKafkaClient.marked(explained);
                })
                .orElse(refused);
    }

    private SSLEngineResult noted(SSLEngineResult result) {
        if (result.getHandshakeStatus() == HandshakeStatus.FINISHED) {
            allowsHandshakeMessages = TLS_13.equals(engine.getSession().getProtocol());
        }
        return result;
    }

    /** Refuses renegotiation. Kafka's transport layer would refuse it too, but logs an ERROR for each attempt. */
    private SSLEngineResult received(SSLEngineResult result) throws SSLException {
        boolean isQuiet = result.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING
                || result.getHandshakeStatus() == HandshakeStatus.FINISHED;
        if (!allowsHandshakeMessages && !isQuiet && result.getStatus() == SSLEngineResult.Status.OK) {
            throw new SSLHandshakeException("the client asks for another handshake, which is refused");
        }
        return noted(result);
    }
}
