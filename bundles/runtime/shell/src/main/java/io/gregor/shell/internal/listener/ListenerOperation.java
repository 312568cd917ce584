package io.gregor.shell.internal.listener;

import io.gregor.internal.change.ListenerConfig;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.transport.ListenerState;
import io.gregor.internal.transport.TransportView;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ClusterListener;
import io.gregor.shared.listener.LayoutChange;
import io.gregor.shared.listener.ListenerEntry;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.shared.network.RelayRules;
import io.gregor.shared.payload.JsonPayload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** A broker's part in the commands about the listeners of the cluster; see {@link ListenerCall}. Shared: any thread. */
@Component(
        immediate = true,
        property = {PeerOperation.NAME + "=" + ListenerCall.TO_LIST, PeerOperation.NAME + "=" + ListenerCall.TO_CHANGE})
public final class ListenerOperation implements PeerOperation {

    /** How long a step may wait. A preparation ends by itself after this time, because its caller may have died. */
    static final Duration LIMIT = Duration.ofSeconds(15);

    /** A preparation, which lasts until {@code release} completes. */
    private record Rehearsal(CompletableFuture<ApiError> release, CompletableFuture<Outcome> outcome) {}

    private final NodeConfig start;
    private final LiveConfig live;
    private final ListenerConfig config;
    private final TransportView transport;
    private final CertificateReload certificates;
    private final ChangeTurns turns = new ChangeTurns(LIMIT);
    private final Map<String, Rehearsal> rehearsals = new ConcurrentHashMap<>();

    /** Called by Declarative Services. The component is immediate, so that it keeps a preparation between two calls. */
    @Activate
    public ListenerOperation(
            @Reference NodeConfig start,
            @Reference LiveConfig live,
            @Reference ListenerConfig config,
            @Reference(target = "(role=broker)") TransportView transport,
            @Reference CertificateReload certificates) {
        this.start = start;
        this.live = live;
        this.config = config;
        this.transport = transport;
        this.certificates = certificates;
    }

    /** The calls do no more than the Admin API does, so they need its right instead of the secret. */
    @Override
    public boolean needsSecret(String operation) {
        return false;
    }

    @Override
    public boolean needsAlterConfigs(String operation) {
        return !operation.equals(ListenerCall.TO_LIST);
    }

    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        ListenerCall call = JsonPayload.read(payload, ListenerCall.class);
        Object reply = switch (needsAlterConfigs(operation) ? call.step() : ListenerCall.Step.REPORT) {
            case REPORT -> report();

            case TAKE_TURN -> turns.take(call.subject());
            case END_TURN -> turns.end(call.subject());
            case PREPARE -> prepare(call);
            case RELEASE -> release(call.subject());
            case CONFIRM -> confirm(call.values());
            case CHECK_STORES -> certificates.check(call.subject(), waySkipping(callerId));
            case RELOAD_STORES -> certificates.reloadUnrecorded(call.subject());
        };
        return CompletableFuture.completedFuture(JsonPayload.write(reply));
    }

    /** Says how a command can do without this broker. None can skip the broker on which it runs. */
    private String waySkipping(int callerId) {
        return (callerId == start.nodeId() ? ", so run the command on another broker with" : ", so add") + " --skip "
                + start.nodeId();
    }

    private BrokerReport report() {
        return BrokerReport.of(transport, live, ListenerLayout.of(live, start));
    }

    private ListenerCall.Planned prepare(ListenerCall call) {
        Map<String, String> advertised =
                plan(new LayoutChange(ListenerLayout.of(live, start), Scope.CLUSTER, call.values()));
        String interBroker = live.current().interBrokerListener().value();
        boolean isOpen = transport.listeners().stream()
                .anyMatch(row -> row.name().equals(interBroker) && row.state() == ListenerState.OPEN);
        CompletableFuture<ApiError> release = within(ApiError.NONE);
        CompletableFuture<ApiError> prepared =
                within(new ApiError(Errors.REQUEST_TIMED_OUT, "it is busy with another change: try again"));
        CompletableFuture<Outcome> outcome = config.rehearse(call.values(), () -> {
            prepared.complete(ApiError.NONE);
            return release;
        });
        rehearsals.put(call.subject(), new Rehearsal(release, outcome));
        var _ = outcome.thenAccept(ended -> {
            rehearsals.remove(call.subject());
            prepared.complete(ended.error());
        });
        if (prepared.join().isFailure()) {
            throw new IllegalArgumentException(prepared.join().messageWithFallback());
        }
        List<String> relayed = advertised.keySet().stream()
                .filter(name -> wouldRelay(name, call.values()))
                .toList();
        return new ListenerCall.Planned(advertised, isOpen ? advertised.get(interBroker) : null, relayed);
    }

    private boolean wouldRelay(String listener, Map<String, @Nullable String> values) {
        String key = ListenerLayoutKeys.ofCluster(listener, GregorConfigs.RELAY_ENABLE_CONFIG);
        return values.containsKey(key)
                ? RelayRules.isOn(values.get(key))
                : RelayRules.listeners(live.current()).contains(listener);
    }

    private static CompletableFuture<ApiError> within(ApiError afterLimit) {
        return new CompletableFuture<ApiError>().completeOnTimeout(afterLimit, LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns the new advertised addresses. Refuses to replace a listener of this broker by a different one. */
    static Map<String, String> plan(LayoutChange change) {
        Map<String, String> advertised = new TreeMap<>();
        for (String name : ClusterListener.names(change.values().keySet())) {
            Optional<ListenerEntry> now = change.before().lists().entry(name);
            Optional<ListenerEntry> next = change.after().lists().entry(name);
            if (now.isPresent()
                    && next.isPresent()
                    && !now.equals(next)
                    && change.before().source(name) != ListenerLayout.Source.CLUSTER) {
                throw new IllegalArgumentException("it has listener=" + name + " already, as " + now.get()
                        + " and not as " + next.get() + ": add it as it is and change it then, or choose another name");
            }
            next.map(ListenerEntry::advertised)
                    .filter(address -> !ListenerEntry.host(address).isEmpty()
                            && !ListenerEntry.port(address).equals("0"))
                    .ifPresent(address -> advertised.put(name, address));
        }
        return advertised;
    }

    private ListenerCall.Released release(String id) {
        Rehearsal rehearsal = rehearsals.get(id);
        if (rehearsal == null) {
            return new ListenerCall.Released(List.of(), List.of(), List.of());
        }
        rehearsal.release().complete(ApiError.NONE);
        Outcome outcome = StoredDefaults.outcomeOf(rehearsal.outcome());
        return new ListenerCall.Released(outcome.warnings(), outcome.losses(), outcome.lockedOut());
    }

    private BrokerReport confirm(Map<String, @Nullable String> values) {
        new StoredDefaults(live, config).await(values);
        return report();
    }
}
