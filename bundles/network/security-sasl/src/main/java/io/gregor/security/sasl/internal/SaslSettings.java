package io.gregor.security.sasl.internal;

import io.gregor.api.security.ListenerSecurity;
import io.gregor.shared.fault.Causes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslServerFactory;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServerProvider;
import org.jspecify.annotations.Nullable;

/** The SASL settings of one listener. Error messages name the full key and never contain a secret. Immutable. */
final class SaslSettings {
    static final List<String> BUILT_IN = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI");

    /** Text that Kafka quotes from a JAAS configuration may be part of an unquoted password. */
    private static final Pattern QUOTED = Pattern.compile("'[^']*'");

    private static final Pattern MECHANISM = Pattern.compile("[A-Z0-9_-]+");

    private final ListenerSecurity security;

    SaslSettings(ListenerSecurity security) {
        this.security = security;
    }

    /** The settings as they are passed to Kafka's classes. */
    Map<String, Object> all() {
        return security.settings();
    }

    /** Whether a plugin's service may have this name. A misspelling of one of Kafka's names stays an error. */
    static boolean isForPlugins(String mechanism) {
        return MECHANISM.matcher(mechanism).matches()
                && BUILT_IN.stream().map(SaslSettings::letters).noneMatch(letters(mechanism)::equals);
    }

    private static String letters(String mechanism) {
        return mechanism.replace("-", "").replace("_", "");
    }

    /** The enabled mechanisms that a plugin's service can serve. One with a JAAS key or a handler needs a provider. */
    List<String> ofPlugins() {
        return enabled().stream()
                .filter(mechanism -> isForPlugins(mechanism)
                        && own(mechanism, SaslConfigs.SASL_JAAS_CONFIG) == null
                        && handlerClass(mechanism) == null)
                .toList();
    }

    /** {@code sasl.enabled.mechanisms}. */
    List<String> enabled() {
        Object named = all().get(BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG);
        List<?> mechanisms =
                named instanceof List<?> list ? list : BrokerSecurityConfigs.DEFAULT_SASL_ENABLED_MECHANISMS;
        if (mechanisms.isEmpty()) {
            throw wrong("", "names no mechanism", "name some of " + BUILT_IN);
        }
        return mechanisms.stream().map(Object::toString).toList();
    }

    /**
     * The JAAS context of each enabled mechanism, in the order of {@code sasl.enabled.mechanisms}. One that a plugin can
     * serve has a context only if the JAAS file has a section for the listener, whose module may register a provider.
     */
    Map<String, JaasContext> contexts() {
        Map<String, JaasContext> contexts = new LinkedHashMap<>();
        List<String> optional = ofPlugins();
        for (String mechanism : enabled()) {
            JaasContext context = context(mechanism, optional.contains(mechanism));
            if (context != null) {
                contexts.put(mechanism, context);
            }
        }
        return Collections.unmodifiableMap(contexts);
    }

    private @Nullable JaasContext context(String mechanism, boolean isOptional) {
        String key = key(mechanism, SaslConfigs.SASL_JAAS_CONFIG);
        try {
            return JaasContext.loadServerContext(security.listener(), mechanism, all());
        } catch (IllegalArgumentException e) {
            if (isOptional) {
                return null;
            }
            String known = BUILT_IN.contains(mechanism) ? "" : "; Kafka itself knows " + BUILT_IN;
            if (own(mechanism, SaslConfigs.SASL_JAAS_CONFIG) != null) {
                throw new ConfigException(key + "=[hidden] is wrong: " + rootMessage(e)
                        + "; it is one entry, MODULE required NAME=\"VALUE\" ...;, with the semicolon");
            }
            throw wrong(
                    mechanism,
                    "there is no JAAS configuration for " + mechanism + known,
                    "set " + key + ", or take " + mechanism + " out");
        } catch (SecurityException e) {
            throw new ConfigException("the file of -Djava.security.auth.login.config cannot be read, and " + key
                    + " is not set: " + rootMessage(e));
        }
    }

    /** The class of the callback handler that is set for a mechanism; null for Kafka's own. */
    @Nullable
    Class<?> handlerClass(String mechanism) {
        Object named = own(mechanism, BrokerSecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG);
        if (named == null) {
            return null;
        }
        if (named instanceof Class<?> type && AuthenticateCallbackHandler.class.isAssignableFrom(type)) {
            return type;
        }
        throw new ConfigException(handlerKey(mechanism) + "="
                + (named instanceof Class<?> type ? type.getName() : named) + " must be a class that implements "
                + AuthenticateCallbackHandler.class.getName());
    }

    /** The key of a mechanism's callback handler. */
    String handlerKey(String mechanism) {
        return key(mechanism, BrokerSecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG);
    }

    /** {@code connections.max.reauth.ms} of a mechanism, of the listener or of the node; null if there is none. */
    @Nullable
    Long maxReauthenticationMs(String mechanism) {
        Object own = own(mechanism, BrokerSecurityConfigs.CONNECTIONS_MAX_REAUTH_MS_CONFIG);
        Object found = own == null ? all().get(BrokerSecurityConfigs.CONNECTIONS_MAX_REAUTH_MS_CONFIG) : own;
        return found instanceof Long limitMs ? limitMs : null;
    }

    /** Checks that a SASL provider offers the mechanism. Its login module must be loaded first, unless it is SCRAM. */
    void checkOffered(String mechanism) {
        if (ScramMechanism.isScram(mechanism)) {
            // The users are in the metadata, so a KafkaServer section that has only other modules is enough.
            ScramSaslServerProvider.initialize();
        }
        Set<String> offered = ofProviders();
        if (!offered.contains(mechanism)) {
            throw wrong(
                    mechanism,
                    "no SASL provider offers " + mechanism,
                    "name some of " + offered + ", or have the login module of "
                            + key(mechanism, SaslConfigs.SASL_JAAS_CONFIG)
                            + " register a provider for it; a plugin's SaslMechanism"
                            + " needs neither that key nor a callback handler");
        }
    }

    /** The mechanisms of the JVM's security providers. */
    Set<String> ofProviders() {
        Set<String> offered = new TreeSet<>();
        for (SaslServerFactory factory : Collections.list(Sasl.getSaslServerFactories())) {
            Collections.addAll(offered, factory.getMechanismNames(all()));
        }
        return offered;
    }

    /** The problem of a mechanism that is enabled and has no implementation. */
    String notOffered(String mechanism) {
        return BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG + "=" + mechanism + " (listener="
                + security.listener().value() + "): no plugin offers " + mechanism + ", and Kafka itself knows "
                + BUILT_IN + "; deploy its plugin, or take " + mechanism + " out";
    }

    /** The error for a mechanism that failed to initialize. */
    ConfigException cannot(String mechanism, String what, Throwable why) {
        return new ConfigException(
                "listener " + security.listener().value() + " cannot serve " + mechanism + ": " + what + ": "
                        + rootMessage(why) + "; see " + security.listener().saslMechanismConfigPrefix(mechanism) + "*");
    }

    private ConfigException wrong(String mechanism, String what, String right) {
        return new ConfigException(BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG + "=" + mechanism
                + " (listener=" + security.listener().value() + "): " + what + "; " + right);
    }

    private @Nullable Object own(String mechanism, String setting) {
        return all().get(ListenerName.saslMechanismPrefix(mechanism) + setting);
    }

    private String key(String mechanism, String setting) {
        return security.listener().saslMechanismConfigPrefix(mechanism) + setting;
    }

    private static String rootMessage(Throwable fault) {
        Throwable deepest = Causes.root(fault);
        String message = deepest.getMessage();
        return message == null
                ? deepest.getClass().getSimpleName()
                : QUOTED.matcher(message).replaceAll("'...'").strip();
    }
}
