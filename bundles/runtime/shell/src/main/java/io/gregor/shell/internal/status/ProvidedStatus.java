package io.gregor.shell.internal.status;

import io.gregor.api.shell.StatusProvider;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.plugin.BundleUse;
import io.gregor.internal.plugin.ServingState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Asks the plugins' {@link StatusProvider}s, all at the same time. One that hangs costs one thread, and only its first
 * caller waits for it. Shared: any thread.
 */
@Component(
        service = {ProvidedStatus.class, BundleUse.class},
        immediate = true)
public final class ProvidedStatus implements BundleUse {
    private record Provider(String plugin, long bundleId, StatusProvider service, SharedCall<ProvidedLines> call) {
        CompletableFuture<ProvidedLines> ask() {
            String late = "has not answered within " + StatusProvider.LIMIT_MS + " ms";
            return call.within(StatusProvider.LIMIT_MS, ProvidedLines.none(plugin, late))
                    .exceptionally(fault -> ProvidedLines.failed(plugin, Errors.maybeUnwrapException(fault)));
        }
    }

    private final int nodeId;
    private final Time time;
    private final List<Provider> all = new CopyOnWriteArrayList<>();
    private volatile Map<Long, ServingState> states = Map.of();

    /** Called by Declarative Services. */
    @Activate
    public ProvidedStatus(@Reference NodeConfig config) {
        this(config.nodeId(), Time.SYSTEM);
    }

    ProvidedStatus(int nodeId, Time time) {
        this.nodeId = nodeId;
        this.time = time;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addProvider(ServiceReference<StatusProvider> reference, StatusProvider service) {
        Bundle bundle = reference.getBundle();
        if (bundle != null) {
            add(String.valueOf(bundle.getSymbolicName()), bundle.getBundleId(), service);
        }
    }

    void add(String plugin, long bundleId, StatusProvider service) {
        all.add(new Provider(
                plugin, bundleId, service, new SharedCall<>(() -> ProvidedLines.ask(plugin, service, nodeId), time)));
    }

    void removeProvider(StatusProvider service) {
        all.removeIf(one -> one.service() == service);
    }

    /** Returns an answer for each provider. None fails, and all complete within the limit. */
    List<CompletableFuture<ProvidedLines>> ask() {
        return all.stream().filter(this::serves).map(Provider::ask).toList();
    }

    private boolean serves(Provider provider) {
        List<Long> versions = all.stream()
                .filter(one -> one.plugin().equals(provider.plugin()))
                .map(Provider::bundleId)
                .toList();
        return ServingState.serving(versions, states).equals(Optional.of(provider.bundleId()));
    }

    /** A call only reads, so no plugin has to stay for it. */
    @Override
    public long inUse(long bundleId) {
        return 0;
    }

    @Override
    public void servingStates(Map<Long, ServingState> next) {
        states = next;
    }
}
