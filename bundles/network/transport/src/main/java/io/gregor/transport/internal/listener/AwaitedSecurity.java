package io.gregor.transport.internal.listener;

import io.gregor.api.security.Authenticators;
import io.gregor.api.security.ChannelLayer;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import io.gregor.transport.internal.security.ListenerChannels;
import io.gregor.transport.internal.security.SecurityParts;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for stored security that cannot be set up yet, and closes each new connection. Keeping the previous security
 * could admit clients that the stored one rejects. The next attempt or {@link ListenerSecurityRenewal}
 * ends the wait. Immutable.
 */
public final class AwaitedSecurity {
    private static final String WAITING = "the listener waits for its stored security";

    private static final ChannelLayer LAYER = connection -> {
        throw new IOException(WAITING);
    };
    private static final ListenerAuthenticator NO_LOGIN = (layer, connection) -> {
        throw new IllegalStateException(WAITING);
    };

    /** For a listener whose settings cannot be set up. A security service that arrives may open it. */
    public static final SecurityParts PARTS = new SecurityParts(security -> LAYER, new Refusing(), "", null);

    /** For a listener whose settings are older than the stored ones. Only other settings may open it. */
    public static final SecurityParts OUTDATED = new SecurityParts(security -> LAYER, new Refusing(), "", null);

    /** A class, because parts are told apart by the identity of their services, which a lambda does not promise. */
    private static final class Refusing implements Authenticators {
        @Override
        public ListenerAuthenticator forListener(ListenerSecurity security) {
            return NO_LOGIN;
        }
    }

    private AwaitedSecurity() {}

    /** Tells by the empty name, which no service has, because the parts may be those of a previous version. */
    public static boolean isUsedBy(Listener.Setup setup) {
        return isUsedBy(setup.channels());
    }

    static boolean isUsedBy(@Nullable ListenerChannels channels) {
        return channels != null && standsIn(channels.parts());
    }

    static boolean standsIn(SecurityParts parts) {
        return parts.authenticatorName().isEmpty();
    }

    /**
     * Whether a listener of either role waits if its stored setup fails: it needs a plugin, or has security of another
     * kind. {@link WaitingRules} has the further cases of a broker.
     *
     * @param before null for a new listener
     */
    public static boolean isNeeded(Listener.@Nullable Setup before, Listener.Setup stored) {
        if (before == null) {
            return needsPlugin(stored);
        }
        return !kind(before).equals(kind(stored))
                || isUsedBy(before)
                || (before.channels() == null && needsPlugin(stored));
    }

    private static boolean needsPlugin(Listener.Setup setup) {
        return !setup.settings().channelLayer().isEmpty()
                || !setup.settings().authenticator().isEmpty();
    }

    private static List<String> kind(Listener.Setup setup) {
        return List.of(
                setup.configured().securityProtocol().name,
                setup.settings().channelLayer(),
                setup.settings().authenticator());
    }
}
