package io.gregor.itest.longrun;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/**
 * Immutable. How clients log in at a SASL_SSL listener.
 *
 * @param mechanism PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512
 * @param authority a PEM file with the certificates to trust
 */
public record ClientLogin(String mechanism, String user, String password, Path authority) {
    public Map<String, Object> javaSettings() {
        Class<?> module = mechanism.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class;
        return Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "%s required username=\"%s\" password=\"%s\";".formatted(module.getName(), user, password),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.toString());
    }

    List<String> scriptArguments() {
        return List.of(mechanism, user, password, authority.toString());
    }
}
