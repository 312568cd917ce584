package io.gregor.contracts.registry;

import java.util.Base64;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * How a node reaches the registry. Immutable.
 *
 * @param url without a last slash; empty if there is none
 * @param authorization the value of that header, or empty
 * @param tls null for the JDK's defaults
 */
public record RegistryConfig(String url, Password authorization, @Nullable SSLContext tls) {
    public static final String PREFIX = "contracts.registry.";
    static final String URL = PREFIX + "url";

    /** The stores have Kafka's keys. */
    public static ConfigDef definition() {
        ConfigDef keys = new ConfigDef()
                .define(
                        URL,
                        ConfigDef.Type.STRING,
                        "",
                        Importance.HIGH,
                        "The address of a schema registry with Confluent's REST API.")
                .define(PREFIX + "user", ConfigDef.Type.STRING, "", Importance.MEDIUM, "The user of a basic login.")
                .define(
                        PREFIX + "password",
                        ConfigDef.Type.PASSWORD,
                        null,
                        Importance.MEDIUM,
                        "The user's password; without a user, a bearer token.");
        new ConfigDef().withClientSslSupport().configKeys().forEach((name, key) -> {
            if (name.matches("ssl\\.(key|keystore|truststore)\\..*")) {
                keys.define(PREFIX + name, key.type, key.defaultValue, key.importance, key.documentation);
            }
        });
        return keys;
    }

    /** Reads the stores. Throws a ConfigException. */
    public static RegistryConfig of(AbstractConfig values) {
        String url = values.getString(URL);
        if (!url.isEmpty() && !url.matches("https?://[\\w.:\\[\\]-]++(/[\\w./~%-]*+)?")) {
            throw new ConfigException(URL + " must be one address such as https://registry:8081; a login goes into "
                    + PREFIX + "user and password");
        }
        String user = values.getString(PREFIX + "user");
        Password password = values.getPassword(PREFIX + "password");
        String authorization = password == null
                ? ""
                : user.isEmpty()
                        ? "Bearer " + password.value()
                        : "Basic " + Base64.getEncoder().encodeToString(Utils.utf8(user + ":" + password.value()));
        if (!authorization.matches("\\p{Print}*+")) {
            throw new ConfigException(PREFIX + "password must be a token of printable ASCII, or have a user");
        }
        return new RegistryConfig(
                url.replaceFirst("/$", ""), new Password(authorization), url.startsWith("https") ? tls(values) : null);
    }

    private static SSLContext tls(AbstractConfig values) {
        try (DefaultSslEngineFactory stores = new DefaultSslEngineFactory()) {
            stores.configure(new ConfigDef().withClientSslSupport().parse(values.originalsWithPrefix(PREFIX)));
            return stores.sslContext();
        } catch (RuntimeException unusable) {
            throw new ConfigException("the stores in " + PREFIX + "ssl.* cannot be used: " + unusable.getMessage());
        }
    }
}
