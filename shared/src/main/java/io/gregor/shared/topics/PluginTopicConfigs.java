package io.gregor.shared.topics;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataImage;

/** Reads the settings of plugins on topics from the metadata. Immutable. */
public final class PluginTopicConfigs {
    private static final String FILTER = "filter.";
    private static final String PLUGIN = "plugin.";

    private PluginTopicConfigs() {}

    /** The keys and values of each topic that has some. It depends only on the image's configs and topics. */
    public static Map<String, Map<String, String>> byTopic(MetadataImage image) {
        Map<String, Map<String, String>> found = new HashMap<>();
        image.configs().resourceData().forEach((resource, config) -> config.data()
                .forEach((key, value) -> {
                    if (resource.type() == ConfigResource.Type.TOPIC
                            && (key.startsWith(FILTER) || key.startsWith(PLUGIN))) {
                        found.computeIfAbsent(resource.name(), topic -> new HashMap<>())
                                .put(key, value);
                    }
                }));
        return found;
    }

    /** The names of the record filters that a topic with these keys needs. */
    public static Set<String> filterNames(Collection<String> keys) {
        return keys.stream()
                .filter(key -> key.startsWith(FILTER))
                .map(key -> key.split("\\.", 3)[1])
                .collect(Collectors.toUnmodifiableSet());
    }
}
