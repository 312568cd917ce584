package io.gregor.junit.spring;

import io.gregor.junit.GregorCluster;
import io.gregor.junit.GregorClusterBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;
import org.springframework.core.io.DefaultResourceLoader;

/** Turns an annotation into a cluster. The environment resolves its placeholders. Immutable. */
record Attributes(EmbeddedGregor wanted, Environment environment) {
    static final String BOOT_PROPERTY = "spring.kafka.bootstrap-servers";

    /** No client can tell how the cluster arranges these. Kafka 3 and 4 ignore those of the last line too. */
    private static final Pattern WITHOUT_EFFECT =
            Pattern.compile("(metadata\\.)?log\\.dirs?|zookeeper\\..*|process\\.roles"
                    + "|controller\\.quorum\\.(voters|bootstrap\\.servers)|inter\\.broker\\.listener\\.name|security\\.inter\\.broker\\.protocol"
                    + "|(advertised\\.)?(port|host\\.name)");

    List<String> topics() {
        return Stream.of(wanted.topics())
                .map(environment::resolveRequiredPlaceholders)
                .toList();
    }

    Map<String, String> addresses(String servers) {
        String named = wanted.bootstrapServersProperty();
        return Stream.of("spring.embedded.kafka.brokers", named.isBlank() ? BOOT_PROPERTY : named)
                .distinct()
                .collect(Collectors.toUnmodifiableMap(key -> key, key -> servers));
    }

    GregorCluster build(List<String> topics) {
        if (wanted.adminTimeout() < 1) {
            throw new IllegalArgumentException("adminTimeout=" + wanted.adminTimeout() + " must be >= 1");
        }
        GregorClusterBuilder builder = GregorCluster.builder()
                .brokers(wanted.count())
                .firstBrokerId(wanted.firstBrokerId())
                .config("num.partitions", Integer.toString(wanted.partitions()));
        if (!wanted.controlledShutdown()) {
            builder.config("controlled.shutdown.enable", "false");
        }
        topics.forEach(topic -> builder.topic(topic, wanted.partitions()));
        Map<String, String> settings = settings();
        Listeners listeners = new Listeners(settings);
        listeners.addTo(builder, wanted.ports(), wanted.count());
        settings.forEach((key, value) -> {
            if (key.matches("(broker|node)\\.id")) {
                builder.firstBrokerId(id(key, value.strip()));
            } else if (!Listeners.KEYS.contains(key)
                    && !WITHOUT_EFFECT.matcher(key).matches()) {
                builder.config(listeners.inCluster(key), value);
            }
        });
        return builder.build();
    }

    private static int id(String key, String value) {
        if (!value.matches("\\d{1,2}")) {
            throw new IllegalArgumentException(key + "=" + value + " must be from 0 to 95; change it, or leave it out");
        }
        return Integer.parseInt(value);
    }

    private Map<String, String> settings() {
        String location = environment.resolvePlaceholders(wanted.brokerPropertiesLocation());
        Properties lines = new Properties();
        try {
            if (!location.isBlank()) {
                try (InputStream in =
                        new DefaultResourceLoader().getResource(location).getInputStream()) {
                    lines.load(in);
                }
                lines.replaceAll((key, value) -> environment.resolvePlaceholders(value.toString()));
            }
            lines.load(new StringReader(environment.resolvePlaceholders(String.join("\n", wanted.brokerProperties()))));
        } catch (IOException fault) {
            throw new IllegalArgumentException(
                    "brokerPropertiesLocation=" + location
                            + " cannot be read; name a resource such as classpath:broker.properties",
                    fault);
        }
        Map<String, String> settings = new TreeMap<>();
        lines.forEach((key, value) -> settings.put(key.toString(), value.toString()));
        return settings;
    }
}
