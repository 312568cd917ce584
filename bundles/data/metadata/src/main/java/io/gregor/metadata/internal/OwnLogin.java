package io.gregor.metadata.internal;

import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.listener.AcceptedProtocols;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * A node also connects to its own listener. That listener takes a change only when it is committed, so a {@link Probe}
 * can seldom try it. Immutable.
 */
public final class OwnLogin {
    private OwnLogin() {}

    /** Whether a change of these keys leaves the listener as it is. SCRAM's users are in the metadata. */
    public static boolean canBeProbed(OutgoingSettings next, Set<String> keys) {
        return ScramMechanism.isScram(next.mechanism()) && keys.stream().allMatch(next::isLogin);
    }

    /** Throws a ConfigException if the PLAIN users of this node's listener lack the one with which it logs in. */
    public static void check(OutgoingSettings next) {
        Map<String, Object> values = next.values();
        if (!next.config().roles().contains(next.target())
                || !AcceptedProtocols.hasSasl(next.protocol())
                || !next.mechanism().equals("PLAIN")
                || values.get("plain." + BrokerSecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG) != null
                || !Objects.toString(values.get(GregorConfigs.AUTHENTICATOR_CONFIG), "")
                        .isBlank()) {
            return;
        }
        AppConfigurationEntry entry = JaasContext.loadServerContext(next.listener(), next.mechanism(), values)
                .configurationEntries()
                .get(0);
        Map<String, ?> options = entry.getOptions();
        Object password = options.get("password");
        if (entry.getLoginModuleName().equals(PlainLoginModule.class.getName())
                && (password == null || !password.equals(options.get("user_" + options.get("username"))))) {
            throw new ConfigException(
                    next.listener().saslMechanismConfigPrefix(next.mechanism())
                            + "sasl.jaas.config must have username, password and a user_<username> with that password, since this node logs in to itself");
        }
    }
}
