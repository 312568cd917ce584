package io.gregor.broker.internal;

import io.gregor.engine.network.RegistrationChannel;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.metadata.ListenerInfo;

/**
 * Rewrites a broker's registration requests with the current listeners and the online log directories. Kafka's
 * lifecycle manager always lists the directories that it started with, which would bring a failed one back online in
 * the metadata. A failed one stays until the controller knows of its failure, because a heartbeat moves leaders only
 * out of a registered directory. Immutable.
 *
 * @param onlineDirectories the ids of the log directories that are online
 * @param registeredDirectories the ids in this broker's registration in the metadata
 */
public record BrokerRegistrationRewriter(
        Supplier<? extends Collection<Uuid>> onlineDirectories,
        Supplier<? extends Collection<Uuid>> registeredDirectories)
        implements RegistrationChannel.Rewriter {
    @Override
    public Optional<AbstractRequest.Builder<?>> withListeners(
            AbstractRequest.Builder<?> request, ListenerInfo listeners) {
        if (!(request instanceof BrokerRegistrationRequest.Builder registration)) {
            return Optional.empty();
        }
        Set<Uuid> kept = new HashSet<>(onlineDirectories.get());
        kept.addAll(registeredDirectories.get());
        BrokerRegistrationRequestData now = registration.build().data().duplicate();
        now.setListeners(listeners.toBrokerRegistrationRequest());
        now.setLogDirs(now.logDirs().stream().filter(kept::contains).toList());
        return Optional.of(new BrokerRegistrationRequest.Builder(now));
    }
}
