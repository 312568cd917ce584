package io.gregor.shell.internal.listener;

import static org.apache.kafka.network.SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG;

import io.gregor.internal.change.ListenerConfig;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.cluster.ControllerLogins;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.dispatch.NodeAuthorizers;
import io.gregor.internal.login.KnownClient;
import io.gregor.internal.login.KnownClients;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.listener.AcceptedProtocols;
import io.gregor.shared.listener.ClusterListener;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.shared.listener.ListenerLists;
import io.gregor.shared.payload.JsonPayload;
import io.gregor.shell.internal.listener.ControllerListenerCall.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.raft.KRaftConfigs;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** A node's part in a change of the controllers' listener for the whole cluster; see {@link ControllerListenerCall}. Shared: any thread. */
@Component(property = PeerOperation.NAME + "=" + ControllerListenerCall.OPERATION)
public final class ControllerListenerOperation implements PeerOperation {
    private static final Duration LOGIN_LIMIT = Duration.ofSeconds(10);

    private final NodeConfig start;
    private final LiveConfig live;
    private final ListenerConfig config;
    private final ControllerLogins logins;
    private final NodeAuthorizers authorizers;

    @Reference(
            target = "(role=controller)",
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC)
    volatile List<KnownClients> clients = List.of();

    /** Called by Declarative Services. */
    @Activate
    public ControllerListenerOperation(
            @Reference NodeConfig start,
            @Reference LiveConfig live,
            @Reference ListenerConfig config,
            @Reference ControllerLogins logins,
            @Reference NodeAuthorizers authorizers) {
        this.start = start;
        this.live = live;
        this.config = config;
        this.logins = logins;
        this.authorizers = authorizers;
    }

    /** The calls do no more than the Admin API does, so a caller needs ALTER_CONFIGS instead of the cluster secret. */
    @Override
    public boolean needsSecret(String operation) {
        return false;
    }

    @Override
    public boolean needsAlterConfigs(String operation) {
        return true;
    }

    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        ControllerListenerCall call = JsonPayload.read(payload, ControllerListenerCall.class);
        Report report = switch (call.step()) {
            case REHEARSE -> rehearse(call.values());
            case CONFIRM -> confirm(call.values());
            case LOG_IN -> report(List.of(), List.of(), logIn(call));
        };
        return CompletableFuture.completedFuture(JsonPayload.write(report));
    }

    private Report rehearse(Map<String, @Nullable String> values) {
        Outcome outcome = StoredDefaults.outcomeOf(
                config.rehearse(values, () -> CompletableFuture.completedFuture(ApiError.NONE)));
        if (outcome.error().isFailure()) {
            throw new IllegalArgumentException(outcome.error().messageWithFallback());
        }
        return report(outcome.warnings(), outcome.losses(), Map.of());
    }

    private Report confirm(Map<String, @Nullable String> values) {
        new StoredDefaults(live, config).await(values);
        live.notApplied().forEach((key, reason) -> {
            if (!values.isEmpty()
                    && live.failedKeys().contains(key)
                    && (isOfListener(key) || key.equals(LISTENER_SECURITY_PROTOCOL_MAP_CONFIG))) {
                throw new IllegalStateException("key=" + key + " is not applied: " + reason);
            }
        });
        return report(List.of(), List.of(), Map.of());
    }

    private Map<Integer, String> logIn(ControllerListenerCall call) {
        Map<Integer, String> principals = new TreeMap<>();
        for (int controller : call.controllers()) {
            try {
                principals.put(
                        controller,
                        logins.principalAt(controller, Objects.requireNonNull(call.protocol()), LOGIN_LIMIT));
            } catch (PeerException failed) {
                throw new IllegalArgumentException(
                        "its login with " + call.protocol() + " at controller=" + controller + " fails: "
                                + failed.reason(),
                        failed);
            }
        }
        return principals;
    }

    private Report report(List<String> warnings, List<String> losses, Map<Integer, String> principals) {
        List<KnownClient> others = clients.stream()
                .flatMap(known -> known.all().stream())
                .filter(one -> one.client().node().isEmpty()
                        && one.login().listener().equals(listener().value()))
                .toList();
        return new Report(warnings, losses, principals, others, authorizers.enforcement(), missingLines());
    }

    /** Compares the cluster defaults with the file as this node has last read that file. */
    private List<String> missingLines() {
        NodeConfig file = live.reloaded().orElse(start);
        ListenerLayout layout = ListenerLayout.of(live, start);
        String name = listener().value();
        List<String> lines = new ArrayList<>();
        ClusterListener.of(name, layout.cluster())
                .protocols()
                .filter(stored -> stored.called() != AcceptedProtocols.of(file).called())
                .map(stored -> ListenerLists.of(file).withProtocol(name, stored.called().name))
                .ifPresent(lists -> lines.add(LISTENER_SECURITY_PROTOCOL_MAP_CONFIG + "="
                        + lists.text(LISTENER_SECURITY_PROTOCOL_MAP_CONFIG)));
        SecurityProtocol protocol = AcceptedProtocols.of(live.current()).called();
        layout.clusterSettings().forEach((key, value) -> {
            boolean isInFile = value.contains("${")
                    ? file.isProvided(key)
                    : value.equals(file.values().originals().get(key));
            boolean isUsed = key.contains("sasl.")
                    ? AcceptedProtocols.hasSasl(protocol)
                    : protocol != SecurityProtocol.PLAINTEXT;
            if (isUsed && isOfListener(key) && !key.endsWith(AcceptedProtocols.SETTING) && !isInFile) {
                lines.add(key + "=" + value.replace("\\", "\\\\"));
            }
        });
        return lines;
    }

    private boolean isOfListener(String key) {
        return key.startsWith(listener().configPrefix())
                || key.equals(KRaftConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL_CONFIG);
    }

    private ListenerName listener() {
        return start.controllerListeners().getFirst();
    }
}
