package io.gregor.shared.registration;

import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.metadata.ListenerInfo;

/**
 * Validates advertised listeners before they are registered. Immutable. Any thread may call it.
 *
 * <p>The active controller does not validate them: it stores names that no client can ask for, and port 0 makes it
 * resign.
 */
public final class AdvertisedListeners {
    private static final int MAX_PORT = 65_535;

    private AdvertisedListeners() {}

    /**
     * Validates the addresses and replaces a wildcard with the local host name, which may block on a DNS look-up.
     *
     * @param first the listener that must be present and is put first, if any
     * @throws ConfigException if an address cannot be registered, with the reason
     * @throws UnknownHostException if the local host name cannot be resolved
     */
    public static ListenerInfo of(List<Endpoint> advertised, Optional<String> first) throws UnknownHostException {
        require(!advertised.isEmpty(), "no listener is left to be registered");
        Set<String> names = new HashSet<>();
        for (Endpoint endpoint : advertised) {
            String name = endpoint.listener();
            require(
                    name.equals(name.toUpperCase(Locale.ROOT)),
                    "advertised listener=" + name + " must be in upper case to be registered");
            require(names.add(name), "advertised listener=" + name + " must occur only once to be registered");
            require(
                    endpoint.port() > 0 && endpoint.port() <= MAX_PORT,
                    "advertised listener=" + name + " port=" + endpoint.port()
                            + " must be a real port to be registered");
        }
        first.ifPresent(name -> require(
                names.contains(name), "listener=" + name + " must be advertised: other nodes reach this one there"));
        return ListenerInfo.create(first, advertised).withWildcardHostnamesResolved();
    }

    private static void require(boolean isTrue, String otherwise) {
        if (!isTrue) {
            throw new ConfigException(otherwise);
        }
    }
}
