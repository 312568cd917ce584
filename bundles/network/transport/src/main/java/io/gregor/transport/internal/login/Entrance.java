package io.gregor.transport.internal.login;

import io.gregor.internal.login.LockOut;
import io.gregor.internal.login.Login;
import io.gregor.internal.login.LoginJudge;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.transport.internal.security.ListenerChannels;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A listener with its present or its proposed settings. This is the one place that answers whether a client would get in.
 * Immutable.
 *
 * @param layer judges the channel layer's part; null if that cannot, as a plugin's cannot
 */
public record Entrance(
        int port, ListenerChannels channels, @Nullable LoginJudge layer) implements LoginJudge {
    /** The judgement of a listener that does not exist. */
    public static final LoginJudge REMOVED = (login, nowMs) -> LockOut.certain("the listener is removed");

    /** The judgement of a listener that waits. The status has a line of its own for that. */
    public static final LoginJudge UNKNOWN = (login, nowMs) -> Optional.empty();

    private static final String SASL = "SASL";
    private static final String TLS = "SSL";

    public static Entrance of(int port, ListenerChannels channels) {
        return new Entrance(port, channels, channels.layer().part() instanceof LoginJudge own ? own : null);
    }

    /** Returns the same listener with other stores. */
    public Entrance with(LoginJudge stores) {
        return new Entrance(port, channels, stores);
    }

    @Override
    public Optional<LockOut> judge(Login login, long nowMs) {
        return ofSecondProtocol(login).orElse(this).judgeHere(login, nowMs);
    }

    private Optional<Entrance> ofSecondProtocol(Login login) {
        return Optional.ofNullable(channels.second())
                .filter(second -> second.security().protocol().name.equals(login.protocol()))
                .map(second -> of(port, second));
    }

    private Optional<LockOut> judgeHere(Login login, long nowMs) {
        String protocol = channels.security().protocol().name;
        if (!LoginReader.plugins(channels).equals(login.plugins())) {
            return LockOut.possible("it has another channel layer or authenticator");
        }
        if (!protocol.equals(login.protocol())) {
            return LockOut.certain("it needs " + protocol + " instead of " + login.protocol());
        }
        return LockOut.worst(List.of(
                layer == null ? Optional.empty() : layer.judge(login, nowMs),
                channels.authenticator().part() instanceof LoginJudge own ? own.judge(login, nowMs) : Optional.empty(),
                port == login.port()
                        ? Optional.empty()
                        : LockOut.possible("it has another port, and the old one may be among the bootstrap servers")));
    }

    /**
     * Returns the same listener without the judgement of its trust store. A store that was merely replaced on disk revokes
     * nothing.
     */
    public Entrance withoutLayer() {
        return new Entrance(port, channels, null);
    }

    @Override
    public boolean revokes(Login login, long nowMs) {
        return ofSecondProtocol(login).orElse(this).revokesHere(login, nowMs);
    }

    private boolean revokesHere(Login login, long nowMs) {
        String protocol = channels.security().protocol().name;
        String authenticator =
                Objects.toString(channels.security().settings().get(GregorConfigs.AUTHENTICATOR_CONFIG), "");
        if (protocol.contains(SASL) != login.protocol().contains(SASL)
                || !login.plugins().contains(authenticator)) {
            return true;
        }
        if (!protocol.contains(TLS) && !protocol.contains(SASL)) {
            return login.certificate().isPresent();
        }
        return (layer != null && layer.revokes(login, nowMs))
                || (channels.authenticator().part() instanceof LoginJudge own && own.revokes(login, nowMs));
    }

    @Override
    public boolean distrustsItself() {
        return layer != null && layer.distrustsItself();
    }
}
