package io.gregor.security.tls.internal;

import io.gregor.api.security.ListenerSecurity;
import io.gregor.shared.fault.Causes;
import io.gregor.shared.secrets.SecretValues;
import java.io.EOFException;
import java.security.UnrecoverableKeyException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.crypto.BadPaddingException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;

/**
 * Builds the error messages about a listener's stores. They name key, value, file and remedy, never a password.
 * Immutable.
 */
final class StoreErrors {
    private final ListenerSecurity security;

    StoreErrors(ListenerSecurity security) {
        this.security = security;
    }

    /** Adds the listener to a message and hides secrets, which messages of Kafka and the JDK may contain. */
    ConfigException of(String fault) {
        String messages = SecretValues.of(settings(), key -> false).hiddenIn(fault);
        return new ConfigException(
                messages + " (listener=" + security.listener().value() + ", whose own settings begin with "
                        + security.listener().configPrefix() + ")");
    }

    /** The value of a key, with passwords hidden. */
    @Nullable
    Object value(String key) {
        Object value = security.settings().get(key);
        return value instanceof Password ? Password.HIDDEN : value;
    }

    /** The setting that says where a store is. */
    String store(StoreKind kind) {
        return kind.location(settings()) != null
                ? kind.locationKey() + "=" + kind.location(settings())
                : "the inline " + kind.title();
    }

    /** The error for a private key that cannot be decrypted. */
    ConfigException ofKeyPassword() {
        boolean hasOwn = settings().get(SslConfigs.SSL_KEY_PASSWORD_CONFIG) != null;
        return of(
                hasOwn
                        ? SslConfigs.SSL_KEY_PASSWORD_CONFIG + " does not open the private key in "
                                + store(StoreKind.KEY)
                        : "the private key in " + store(StoreKind.KEY) + " has a password of its own: set "
                                + SslConfigs.SSL_KEY_PASSWORD_CONFIG);
    }

    /** Translates an exception that an engine factory threw while it was configured. */
    ConfigException ofReading(Throwable thrown) {
        List<Throwable> chain = Causes.chain(thrown);
        String all = reasons(thrown);
        StoreKind kind = kindOf(all);
        if (kind == null) {
            boolean isOfKey = chain.stream()
                    .anyMatch(one -> one instanceof UnrecoverableKeyException || one instanceof BadPaddingException);
            return isOfKey ? ofKeyPassword() : of(all);
        }
        if (chain.stream().anyMatch(BadPaddingException.class::isInstance) && isPem(kind)) {
            return ofKeyPassword();
        }
        if (chain.stream().anyMatch(UnrecoverableKeyException.class::isInstance)
                || all.contains("password was incorrect")) {
            return of(kind.passwordKey() + " does not open " + store(kind));
        }
        if (all.contains("PBES2")) {
            return of("the private key in " + store(kind) + " is encrypted in a way that Java "
                    + Runtime.version().feature()
                    + " cannot read (PBES2): encrypt it with openssl pkcs8 -topk8 -v1 PBE-SHA1-3DES, or use PKCS12");
        }
        return of(store(kind) + " cannot be read as a " + kind.title() + " of " + kind.typeKey() + "="
                + value(kind.typeKey()) + ": " + lastReason(chain));
    }

    boolean isPem(StoreKind kind) {
        return "PEM".equals(value(kind.typeKey()));
    }

    private @Nullable StoreKind kindOf(String reasons) {
        for (StoreKind kind : StoreKind.values()) {
            String location = kind.location(settings());
            if (location != null && reasons.contains("SSL keystore " + location)) {
                return kind;
            }
        }
        return null;
    }

    private Map<String, Object> settings() {
        return security.settings();
    }

    /** Joins the distinct messages of an exception and its causes. */
    static String reasons(Throwable thrown) {
        List<String> messages = new ArrayList<>();
        for (Throwable one : Causes.chain(thrown)) {
            String message = one.getMessage() == null ? one.getClass().getSimpleName() : one.getMessage();
            if (messages.stream().noneMatch(before -> before.contains(message))) {
                boolean isOnlyCause =
                        one.getCause() != null && message.equals(one.getCause().toString());
                if (!isOnlyCause) {
                    messages.add(message);
                }
            }
        }
        return String.join(": ", messages);
    }

    private static String lastReason(List<Throwable> chain) {
        Throwable last = chain.get(chain.size() - 1);
        return last instanceof EOFException
                ? "it ends too early"
                : last.getMessage() == null ? last.getClass().getSimpleName() : last.getMessage();
    }
}
