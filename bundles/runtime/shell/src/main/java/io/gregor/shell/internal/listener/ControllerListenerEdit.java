package io.gregor.shell.internal.listener;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.AcceptedProtocols;
import io.gregor.shared.listener.ClusterListener;
import io.gregor.shared.metadata.QuorumObstacles;
import io.gregor.shell.internal.config.ConfigEdit;
import io.gregor.shell.internal.config.CurrentSettings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.raft.KRaftConfigs;

/** What an operator has typed about the controllers' listener of the whole cluster. Immutable. */
final class ControllerListenerEdit {
    private static final String MECHANISM = KRaftConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL_CONFIG;

    private final CurrentSettings current;
    private final ListenerWords words;
    private final Map<String, String> pairs;

    /** Throws an {@link IllegalArgumentException} if the pairs cannot hold for all nodes. */
    ControllerListenerEdit(CurrentSettings current, String name, Map<String, String> pairs) {
        this.current = current;
        this.words = new ListenerWords(current, name, Scope.CLUSTER);
        this.pairs = pairs;
        if (ListenerWords.withoutWords(pairs).size() + target().stream().count() < pairs.size()) {
            throw new IllegalArgumentException("listener=" + name()
                    + " is a controller listener: change its address on each controller, without --cluster");
        }
    }

    String name() {
        return words.name();
    }

    /** Returns the protocol that the operator asks for. */
    Optional<SecurityProtocol> target() {
        return Optional.ofNullable(pairs.get(ListenerLayoutKeys.PROTOCOL))
                .map(ListenerWords::protocol)
                .map(SecurityProtocol::forName);
    }

    String protocolKey() {
        return ListenerLayoutKeys.ofCluster(name(), ListenerLayoutKeys.PROTOCOL);
    }

    /** Returns the protocols of the cluster before the edit. */
    AcceptedProtocols protocols() {
        return ClusterListener.of(name(), current.ofCluster())
                .protocols()
                .orElseGet(() -> AcceptedProtocols.of(current.now()));
    }

    /** Returns the cluster defaults before the edit. */
    Map<String, String> stored() {
        return current.ofCluster();
    }

    /** Returns the edit without its protocol. The nodes log in with the first enabled mechanism, unless they have a login already. */
    ConfigEdit settings() {
        Map<String, String> typed = new LinkedHashMap<>(ListenerWords.withoutWords(pairs));
        String enabled = typed.get(BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG);
        if (enabled != null && !AcceptedProtocols.hasSasl(protocols().called())) {
            typed.putIfAbsent(MECHANISM, enabled.split(",", -1)[0].strip());
        }
        String mechanism = typed.getOrDefault(MECHANISM, current.now().values().getString(MECHANISM));
        if (ScramMechanism.isScram(mechanism)
                && target().filter(next -> AcceptedProtocols.hasSasl(next)
                                && next != protocols().called())
                        .isPresent()) {
            throw Replies.refusal(QuorumObstacles.againstScram(mechanism));
        }
        ConfigEdit edit = new ConfigEdit(current, Scope.CLUSTER);
        words.settings(typed).forEach(edit::set);
        return edit;
    }
}
