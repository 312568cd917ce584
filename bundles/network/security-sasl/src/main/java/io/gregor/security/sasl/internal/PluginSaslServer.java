package io.gregor.security.sasl.internal;

import io.gregor.api.security.SaslMechanism;
import io.gregor.api.security.SaslStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.jspecify.annotations.Nullable;

/**
 * One login with a plugin's mechanism, as Kafka's authenticator needs it. The version that gets the first message gets
 * all of them. Afterwards this object keeps nothing of the plugin, whose classes can unload while the session lasts.
 * Owned by the thread that currently works on the connection.
 */
final class PluginSaslServer implements SaslServer {
    /** Kafka counts a session's lifetime in nanoseconds, which a much later expiry would overflow. */
    private static final Duration LONGEST_SESSION = Duration.ofDays(3650);

    private final String mechanism;
    private final MechanismServices services;
    private final SaslMechanism.Client client;
    private final Consumer<String> claimedUser;

    private @Nullable MechanismService service;
    private SaslStep.@Nullable Next next;
    private SaslStep.@Nullable Accepted accepted;

    PluginSaslServer(
            String mechanism, MechanismServices services, SaslMechanism.Client client, Consumer<String> claimedUser) {
        this.mechanism = mechanism;
        this.services = services;
        this.client = client;
        this.claimedUser = claimedUser;
    }

    /** Kafka refuses the client for a SaslException, and only disconnects it for an unchecked one. */
    @Override
    public byte[] evaluateResponse(byte[] response) throws SaslException {
        SaslStep step;
        try {
            step = check(response);
        } catch (IOException undecided) {
            dispose();
            throw new UncheckedIOException(undecided);
        }
        if (step instanceof SaslStep.Challenge challenge) {
            next = challenge.next();
            return challenge.message();
        }
        dispose();
        if (step instanceof SaslStep.Refused refused) {
            claimedUser.accept(refused.claimedUser());
            throw new SaslException(refused.reason());
        }
        SaslStep.Accepted result = (SaslStep.Accepted) step;
        accepted = result;
        claimedUser.accept(result.user());
        return result.message();
    }

    private SaslStep check(byte[] response) throws IOException {
        MechanismService chosen = service;
        if (chosen == null) {
            chosen = services.begin(mechanism).orElse(null);
            if (chosen == null) {
                throw new IOException(new SaslException("no plugin offers mechanism=" + mechanism));
            }
            service = chosen;
            next = chosen.first(client);
        }
        SaslStep.Next step = Objects.requireNonNull(next);
        return chosen.call(() -> step.check(response));
    }

    @Override
    public String getMechanismName() {
        return mechanism;
    }

    @Override
    public boolean isComplete() {
        return accepted != null;
    }

    @Override
    public String getAuthorizationID() {
        return result().user();
    }

    @Override
    public @Nullable Object getNegotiatedProperty(String name) {
        if (!name.equals(SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY)) {
            return null;
        }
        Instant latest = Instant.now().plus(LONGEST_SESSION);
        return result().expiry()
                .map(end -> Collections.min(List.of(end, latest)).toEpochMilli())
                .orElse(null);
    }

    private SaslStep.Accepted result() {
        if (accepted == null) {
            throw new IllegalStateException("the login is not complete: mechanism=" + mechanism);
        }
        return accepted;
    }

    @Override
    public byte[] unwrap(byte[] incoming, int offset, int length) {
        throw new IllegalStateException("Kafka's protocol has no SASL security layer");
    }

    @Override
    public byte[] wrap(byte[] outgoing, int offset, int length) {
        throw new IllegalStateException("Kafka's protocol has no SASL security layer");
    }

    @Override
    public void dispose() {
        MechanismService used = service;
        service = null;
        next = null;
        if (used != null) {
            services.end(used);
        }
    }
}
