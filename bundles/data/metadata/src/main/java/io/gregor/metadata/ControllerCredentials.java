package io.gregor.metadata;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.metadata.internal.Destinations;
import io.gregor.metadata.internal.OutgoingSecurity;
import io.gregor.metadata.internal.OutgoingSettings;
import io.gregor.metadata.internal.OwnLogin;
import io.gregor.metadata.internal.Probe;
import io.gregor.shared.listener.AcceptedProtocols;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.network.SocketServerConfigs;
import org.apache.kafka.raft.KRaftConfigs;
import org.apache.kafka.raft.RaftManager;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a new protocol, new stores and new credentials to the connections of Raft and of the channels to the controller. Immutable; called
 * on the reconfiguration thread.
 */
@Component
public final class ControllerCredentials implements NodeReconfigurable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ControllerCredentials.class);

    private static final String MECHANISM = KRaftConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL_CONFIG;

    /** Short, because a starting node waits for its stored values. */
    private static final long STORED_PROBE_TIMEOUT_MS = 2_000;

    private final OutgoingSecurity security;
    private final RaftManager<ApiMessageAndVersion> raft;
    private final KRaftMetadataCache metadata;

    /** Finds the controllers in the metadata, and their addresses in Raft. */
    @Activate
    public ControllerCredentials(
            @Reference OutgoingSecurity security,
            @Reference RaftManager<ApiMessageAndVersion> raft,
            @Reference(target = "(view=applied)") KRaftMetadataCache metadata) {
        this.security = security;
        this.raft = raft;
        this.metadata = metadata;
    }

    @Override
    public Optional<NodeConfig> inherited() {
        return security.inherited();
    }

    @Override
    public boolean owns(String key) {
        return key.equals(SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG)
                || key.equals(MECHANISM)
                || key.equals(security.settings().listener().configPrefix() + AcceptedProtocols.SETTING)
                || security.settings().uses(key);
    }

    @Override
    public boolean isReloadable(String key) {
        return security.settings().uses(key);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        OutgoingSettings now = security.settings();
        OutgoingSettings next = OutgoingSettings.toControllers(change.after());
        if (!next.listener().equals(now.listener())) {
            throw new ConfigException("listener=" + now.listener().value()
                    + " must stay the first of controller.listener.names until this node restarts");
        }
        AcceptedProtocols.check(change);
        if (AcceptedProtocols.hasSasl(now.protocol()) && !next.mechanism().equals(now.mechanism())) {
            throw new ConfigException(MECHANISM + "=" + now.mechanism()
                    + " must stay, since nodes log in with it: change it in server.properties and restart");
        }
        boolean isSameProtocol = next.protocol() == now.protocol();
        if (isSameProtocol && change.keys().equals(Set.of(SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG))) {
            return PreparedChange.of(() -> {});
        }
        boolean isNewLogin = change.keys().stream().anyMatch(next::isLogin);
        List<Node> voters = voters(OwnLogin.canBeProbed(next, change.keys()));
        return security.prepare(
                next,
                candidate -> {
                    if (isSameProtocol) {
                        security.checkReplacement(next);
                    }
                    if (isNewLogin) {
                        OwnLogin.check(next);
                    }
                    if (change.isReplay()) {
                        return isNewLogin && isAccepted(candidate, voters);
                    }
                    AcceptedProtocols.of(change.after())
                            .besides(next.protocol())
                            .filter(second ->
                                    !AcceptedProtocols.of(change.before()).all().contains(second))
                            .ifPresent(second -> checkComing(candidate, next.with(second)));
                    new Probe(candidate, Destinations.UNREGISTERED, Probe.TIMEOUT_MS)
                            .requireNoWorseThan(security, voters);
                    return isNewLogin;
                },
                "");
    }

    /** Checks the protocol that the nodes will call with next. No controller accepts that protocol yet, so no connection can try it. */
    private static void checkComing(OutgoingSecurity candidate, OutgoingSettings coming) {
        candidate.load(coming.protocol());
        OwnLogin.check(coming);
    }

    /** If a stored login is wrong, its correction has to arrive over the open connections. */
    private static boolean isAccepted(OutgoingSecurity candidate, List<Node> voters) {
        boolean isRejected =
                new Probe(candidate, Destinations.UNREGISTERED, STORED_PROBE_TIMEOUT_MS).isRejected(voters);
        if (isRejected) {
            LOGGER.warn(
                    "a controller is down or rejects the stored login, so only new connections use it: listener={}",
                    candidate.settings().listener().value());
        }
        return !isRejected;
    }

    private List<Node> voters(boolean withLocal) {
        OutgoingSettings settings = security.settings();
        Set<Integer> ids =
                new TreeSet<>(metadata.currentImage().cluster().controllers().keySet());
        raft.client().leaderAndEpoch().leaderId().ifPresent(ids::add);
        return ids.stream()
                .filter(id -> withLocal || id != settings.config().nodeId())
                .flatMap(id -> raft.client().voterNode(id, settings.listener()).stream())
                .toList();
    }
}
