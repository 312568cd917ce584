package io.gregor.shared.topics;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;

/**
 * The settings of plugins on topics, as the metadata holds them. Kafka drops unknown keys of a topic when it replays
 * them, but keeps any key of a broker. So each is stored as {@code TOPIC_ID/KEY} of a broker with a negative id, which
 * no node has and no request can name. See docs/design/plugin-api.md. Immutable.
 */
public final class PluginTopicConfigs {
    /** A filter that no plugin has. So every broker refuses the reads and writes of a topic that needs it. */
    public static final String CLOSING_FILTER = "awaited-rules";

    /** The key that closes a new topic until it has its rules. */
    public static final String CLOSED = "filter." + CLOSING_FILTER + ".closed";

    private static final String FILTER = "filter.";
    private static final String PLUGIN = "plugin.";
    private static final Pattern STORED = Pattern.compile("([\\w-]{22})/(.+)");

    private PluginTopicConfigs() {}

    /** The keys and values of each topic that has some. It depends only on the image's configs and topics. */
    public static Map<String, Map<String, String>> byTopic(MetadataImage image) {
        Map<String, Map<String, String>> found = new HashMap<>();
        byId(image).forEach((id, values) -> {
            TopicImage topic = image.topics().getTopic(id);
            if (topic != null) {
                found.put(topic.name(), values);
            }
        });
        return found;
    }

    /** The keys and values by topic id, also of deleted topics whose keys no controller has removed yet. */
    public static Map<Uuid, Map<String, String>> byId(MetadataImage image) {
        Map<Uuid, Map<String, String>> found = new HashMap<>();
        holders(image).forEach(entries -> collect(entries, found));
        return found;
    }

    /** The entries of each resource that holds settings of topics. */
    static Stream<Map<String, String>> holders(MetadataImage image) {
        return image.configs().resourceData().entrySet().stream()
                .filter(one -> one.getKey().type() == ConfigResource.Type.BROKER
                        && one.getKey().name().startsWith("-"))
                .map(one -> one.getValue().data());
    }

    /** The keys and values of one topic; none if it does not exist. */
    public static Map<String, String> of(MetadataImage image, String name) {
        TopicImage topic = image.topics().getTopic(name);
        return topic == null ? Map.of() : of(topic.id(), image.configs()::configMapForResource);
    }

    /** The keys and values of one topic, from any view of the stored configs. */
    public static Map<String, String> of(Uuid topicId, Function<ConfigResource, Map<String, String>> configs) {
        Map<Uuid, Map<String, String>> found = new HashMap<>();
        collect(configs.apply(resource(topicId)), found);
        return found.getOrDefault(topicId, Map.of());
    }

    /** The record that stores a value, or deletes the key if the value is null. */
    public static ApiMessageAndVersion record(Uuid topicId, String key, @Nullable String value) {
        return entry(topicId, topicId + "/" + key, value);
    }

    /** The record that stores or deletes any entry of a topic's resource. */
    static ApiMessageAndVersion entry(Uuid topicId, String name, @Nullable String value) {
        ConfigResource resource = resource(topicId);
        return new ApiMessageAndVersion(
                new ConfigRecord()
                        .setResourceType(resource.type().id())
                        .setResourceName(resource.name())
                        .setName(name)
                        .setValue(value),
                (short) 0);
    }

    /** Whether a key of a topic is in the plugins' namespace. It may be malformed. */
    public static boolean isOfPlugin(String key) {
        return key.startsWith(FILTER) || key.startsWith(PLUGIN);
    }

    /** The {@code filter.NAME.} or {@code plugin.NAME.} of a well-formed key. */
    public static String prefix(String key) {
        return key.substring(0, key.indexOf('.', key.indexOf('.') + 1) + 1);
    }

    /** The names of the record filters that a topic with these keys needs. */
    public static Set<String> filterNames(Collection<String> keys) {
        return keys.stream()
                .filter(key -> key.startsWith(FILTER))
                .map(key -> key.split("\\.", 3)[1])
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Topics rarely share a resource, so reading or changing one topic's keys does not copy those of all. */
    static ConfigResource resource(Uuid topicId) {
        return new ConfigResource(
                ConfigResource.Type.BROKER,
                Integer.toString((int) topicId.getLeastSignificantBits() | Integer.MIN_VALUE));
    }

    private static void collect(Map<String, String> stored, Map<Uuid, Map<String, String>> into) {
        stored.forEach((name, value) -> {
            Matcher parts = STORED.matcher(name);
            if (parts.matches()) {
                into.computeIfAbsent(Uuid.fromString(parts.group(1)), id -> new HashMap<>())
                        .put(parts.group(2), value);
            }
        });
    }
}
