package io.gregor.security.sasl.internal;

import io.gregor.api.security.SecuredConnection;
import io.gregor.internal.security.SaslAuthentication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.network.Authenticator;
import org.apache.kafka.common.network.ReauthenticationContext;
import org.apache.kafka.common.network.TransportLayer;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.authenticator.SaslServerAuthenticator;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates one connection with SASL. Owned by the processor thread, which reads the frames and sends the
 * responses. Kafka's authenticator processes each frame on a handshake thread, because it may query a user directory or
 * resolve a name.
 *
 * <pre>
 *  read a frame ──▶ handshake task ──▶ send the response ──▶ read a frame …
 *                                             │
 *                                             └──▶ complete, or failed
 * </pre>
 */
final class SaslConnection implements Authenticator, SaslAuthentication {
    private final SecuredConnection connection;
    private final LoginAttempt attempt;
    private final TransportLayer layer;
    private final BufferingTransportLayer buffering;
    private final SaslFrameReader frames;
    private final SaslServerAuthenticator kafkas;
    private boolean isComplete;
    private @Nullable KafkaPrincipal principal;
    private @Nullable Throwable fault;

    /** A call of Kafka's authenticator. */
    private interface Task {
        void take() throws IOException;
    }

    /** Creates Kafka's authenticator on top of a layer. */
    interface Factory {
        SaslServerAuthenticator above(TransportLayer layer);
    }

    SaslConnection(
            SecuredConnection connection,
            LoginAttempt attempt,
            TransportLayer layer,
            int maxFrameBytes,
            Factory factory) {
        this.attempt = attempt;
        this.connection = connection;
        this.layer = layer;
        this.buffering = new BufferingTransportLayer(layer);
        this.frames = new SaslFrameReader(maxFrameBytes);
        this.kafkas = factory.above(buffering);
    }

    @Override
    public SaslServerAuthenticator kafkaAuthenticator() {
        return kafkas;
    }

    @Override
    public String mechanism() {
        return attempt.mechanism();
    }

    @Override
    public String claimedUser() {
        return attempt.claimedUser();
    }

    @Override
    public void authenticate() throws IOException {
        if (!buffering.flush()) {
            return;
        }
        if (fault != null) {
            throwFault(fault);
        }
        if (principal != null) {
            isComplete = true;
            return;
        }
        ByteBuffer frame = frames.read(layer);
        if (frame != null) {
            buffering.hold(frame);
            offload(kafkas::authenticate);
        }
    }

    @Override
    public void reauthenticate(ReauthenticationContext again) {
        if (!(again.previousAuthenticator() instanceof SaslAuthentication previous)) {
            throw new IllegalSaslStateException(
                    "a client that was authenticated in another way cannot do so again with SASL");
        }
        ReauthenticationContext kafkasAgain = new ReauthenticationContext(
                previous.kafkaAuthenticator(), again.networkReceive(), again.reauthenticationBeginNanos());
        offload(() -> kafkas.reauthenticate(kafkasAgain));
    }

    private void offload(Task task) {
        connection.aside(() -> {
            try {
                task.take();
                if (kafkas.complete()) {
                    principal = kafkas.principal(); // the principal builder may block, too
                }
            } catch (IOException | RuntimeException | Error e) {
                fault = e;
            }
        });
    }

    /**
     * Rethrows a task's exception. A malformed request becomes an IOException, since it is the client's error and no
     * bug.
     */
    private static void throwFault(Throwable fault) throws IOException {
        if (fault instanceof AuthenticationException refused) {
            throw refused;
        }
        if (fault instanceof ApiException || fault instanceof SchemaException) {
            throw new IOException("bad request before authentication: " + fault.getMessage(), fault);
        }
        if (fault instanceof IOException broken) {
            throw broken;
        }
        if (fault instanceof UncheckedIOException undecided && undecided.getCause() != null) {
            throw undecided.getCause();
        }
        if (fault instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) fault;
    }

    @Override
    public void handleAuthenticationFailure() throws IOException {
        kafkas.handleAuthenticationFailure();
        buffering.flush();
    }

    @Override
    public KafkaPrincipal principal() {
        KafkaPrincipal known = principal;
        if (!isComplete || known == null) {
            throw new IllegalStateException("not authenticated yet: connection=" + connection.id());
        }
        return known;
    }

    @Override
    public Optional<KafkaPrincipalSerde> principalSerde() {
        return kafkas.principalSerde();
    }

    @Override
    public boolean complete() {
        return isComplete;
    }

    @Override
    public @Nullable Long serverSessionExpirationTimeNanos() {
        return isComplete ? kafkas.serverSessionExpirationTimeNanos() : null;
    }

    @Override
    public @Nullable Long reauthenticationLatencyMs() {
        return isComplete ? kafkas.reauthenticationLatencyMs() : null;
    }

    @Override
    public boolean connectedClientSupportsReauthentication() {
        return kafkas.connectedClientSupportsReauthentication();
    }

    @Override
    public void close() throws IOException {
        kafkas.close();
    }
}
