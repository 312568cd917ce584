package io.gregor.transport.internal.security;

import io.gregor.api.security.Authenticators;
import io.gregor.api.security.ChannelLayers;
import io.gregor.api.security.ListenerSecurity;
import java.util.Collections;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The services that secure a listener's connections. Immutable.
 *
 * @param authenticatorName the name under which {@code authenticators} is registered
 * @param principals null if the listener configures its own principal builder, or no bundle offers one
 */
public record SecurityParts(
        ChannelLayers layers,
        Authenticators authenticators,
        String authenticatorName,
        @Nullable KafkaPrincipalBuilder principals) {
    /** Adds the principal builder service, if any, to the settings for the channel layer and the authenticator. */
    public ListenerSecurity applyTo(ListenerSecurity security) {
        return principals == null
                ? security
                : new ListenerSecurity(
                        security.listener(),
                        security.protocol(),
                        Collections.unmodifiableMap(ServicePrincipals.settings(security.settings(), principals)));
    }

    /** Whether the channel layers or the authenticators come from this bundle. */
    public boolean haveOneOf(long bundleId) {
        return SecurityBundles.bundle(layers) == bundleId || SecurityBundles.bundle(authenticators) == bundleId;
    }

    /** Whether these are the very same services. */
    public boolean areSame(@Nullable SecurityParts other) {
        return other != null
                && layers == other.layers
                && authenticators == other.authenticators
                && principals == other.principals;
    }
}
