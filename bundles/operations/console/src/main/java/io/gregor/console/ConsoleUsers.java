package io.gregor.console;

import io.gregor.console.internal.access.PasswordListeners;
import io.gregor.console.internal.access.PlainUsers;
import io.gregor.console.internal.access.Rights;
import io.gregor.console.internal.access.ScramUsers;
import io.gregor.console.internal.access.Sessions;
import io.gregor.console.internal.access.User;
import io.gregor.console.internal.access.Users;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.admin.SettingRights;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.security.CredentialProvider;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** Checks the logins and rights of the console, with the node's own credentials and authorizer. Shared: any thread. */
@Component(service = ConsoleUsers.class, immediate = true)
public final class ConsoleUsers implements Users {
    private final Sessions sessions = new Sessions(System::nanoTime);
    private final NodeConfig fixed;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable CredentialProvider credentials;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LiveConfig live;

    /** Both roles have the same authorizer. */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable Authorization authorization;

    /** Called by Declarative Services. */
    @Activate
    public ConsoleUsers(@Reference NodeConfig fixed) {
        this.fixed = fixed;
    }

    @Override
    public Sessions sessions() {
        return sessions;
    }

    /** A principal builder may give {@code alice} another principal, so the ACLs of User:alice would not be hers. */
    @Override
    public boolean takesPasswords() {
        List<Object> kafkas = List.of(DefaultKafkaPrincipalBuilder.class, DefaultKafkaPrincipalBuilder.class.getName());
        return live != null
                && PasswordListeners.exist(config())
                && config().values().originals().entrySet().stream()
                        .filter(setting ->
                                setting.getKey().endsWith(BrokerSecurityConfigs.PRINCIPAL_BUILDER_CLASS_CONFIG))
                        .allMatch(setting -> setting.getValue() == null || kafkas.contains(setting.getValue()));
    }

    @Override
    public Optional<User> check(String name, String password) {
        ScramUsers scram = new ScramUsers(
                () -> Optional.ofNullable(credentials).map(provider -> provider.credentialCache), this::config);
        return EngineThread.call(
                () -> scram.check(name, password).or(() -> new PlainUsers(this::config).check(name, password)));
    }

    @Override
    public Optional<String> needingAlter(Proposal change) {
        LiveConfig present = live;
        return present == null
                ? SettingRights.needingAlter(change.values(), Map.of())
                : SettingRights.needingAlter(change, present, fixed);
    }

    @Override
    public Rights rights(User user, InetAddress address) {
        return new Rights(user, address, authorization);
    }

    /** The settings in effect. */
    NodeConfig config() {
        LiveConfig present = live;
        return present == null ? fixed : present.current();
    }
}
