package io.gregor.authorization;

import io.gregor.authorization.internal.choice.Authorizers;
import io.gregor.authorization.internal.choice.Observer;
import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.dispatch.NamedAuthorizer;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.security.EnforcingMark;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.authorizer.Authorizer;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Moves a running node between open, observing and enforcing. The next authorizer is always ready before the previous authorizer leaves, so
 * that no permitted request is denied in between. Owned by the reconfiguration thread, between its activation and its deactivation.
 */
@Component(immediate = true)
public final class LiveAuthorizerSettings implements NodeReconfigurable {

    private final BundleContext context;
    private final AuthorizerServices node;
    private final Authorizers authorizers;
    private volatile @Nullable ServiceRegistration<?> observer;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable NamedAuthorizer named;

    /** Begins with the settings in effect, which a previous version of this bundle may have left. */
    @Activate
    public LiveAuthorizerSettings(BundleContext context, @Reference AuthorizerServices node) {
        this.context = context;
        this.node = node;
        this.authorizers = node.authorizers();
        if (observes(authorizers.config())) {
            beginObserving();
        }
        if (AuthorizerKeys.of(authorizers.config()).namesAuthorizer()) {
            EnforcingMark.mark(authorizers.config());
        }
    }

    @Deactivate
    void stop() {
        Optional.ofNullable(observer).ifPresent(ServiceRegistration::unregister);
    }

    @Override
    public boolean owns(String key) {
        return key.equals(GregorConfigs.ACL_OBSERVE_ENABLE_CONFIG);
    }

    /** A plugin that has registered its own authorizer has read {@code super.users} once, and nothing can tell that plugin of a new value. */
    @Override
    public boolean takesFromFile(String key) {
        return owns(key)
                || (AuthorizerKeys.NAMES.contains(key)
                        && (!node.enforcement().enforces()
                                || node.enforcement().keys().namesAuthorizer()));
    }

    @Override
    public Optional<NodeConfig> inherited() {
        return Optional.of(authorizers.config());
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        NodeConfig after = change.after();
        Runnable configure = authorizers.prepare(after);
        if (Collections.disjoint(change.keys(), AuthorizerKeys.NAMES)) {
            return PreparedChange.of(() -> switchTo(after, configure, () -> {}));
        }
        Foresight foresight = new Foresight(
                node.enforcement(),
                node.current().authorizer(),
                AuthorizerKeys.of(after),
                node.uses().stream().map(RoleUses::memory).toList(),
                Time.SYSTEM.milliseconds());
        List<String> losses = change.isReplay() ? List.of() : foresight.losses();
        PreparedChange instance = Optional.ofNullable(named)
                .orElseThrow(() -> new ConfigException(
                        "the authorizer cannot be replaced while the bundle plugins is stopped; try again later"))
                .prepareAuthorizer(after);
        return new PreparedChange() {
            @Override
            public CompletableFuture<String> commit() {
                switchTo(after, configure, () -> {
                    var _ = instance.commit();
                    EnforcingMark.mark(after);
                });
                return CompletableFuture.completedFuture("");
            }

            @Override
            public void undo() {
                instance.undo();
            }

            @Override
            public List<String> losses() {
                return losses;
            }
        };
    }

    /** A node whose key names an authorizer serves only super users while it has no instance. So the key counts only while an instance is there. */
    private void switchTo(NodeConfig after, Runnable configure, Runnable replaceInstance) {
        if (observes(after) && observer == null) {
            beginObserving();
        }
        if (AuthorizerKeys.of(after).namesAuthorizer()) {
            replaceInstance.run();
            configure.run();
        } else {
            configure.run();
            replaceInstance.run();
        }
        if (!observes(after) && observer != null) {
            authorizers.choice().observeWith(null);
            stop();
            observer = null;
        }
        if (node.current().isOpen()) {
            node.uses().forEach(RoleUses::pause);
        }
    }

    private static boolean observes(NodeConfig config) {
        return config.values().getBoolean(GregorConfigs.ACL_OBSERVE_ENABLE_CONFIG)
                && !AuthorizerKeys.of(config).namesAuthorizer();
    }

    /** The metadata loads its ACLs into the observer during the registration. */
    private void beginObserving() {
        Observer made = new Observer();
        observer = context.registerService(
                Authorizer.class, made, FrameworkUtil.asDictionary(Map.of(Observer.PROPERTY, true)));
        authorizers.choice().observeWith(made);
    }
}
