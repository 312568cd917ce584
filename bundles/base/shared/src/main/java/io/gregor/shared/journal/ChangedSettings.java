package io.gregor.shared.journal;

import io.gregor.shared.admin.ProposedValues;
import io.gregor.shared.admin.SettingChange;
import io.gregor.shared.secrets.PluginKeys;
import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shared.topics.PluginTopicChanges;
import io.gregor.shared.topics.PluginTopicConfigs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.jspecify.annotations.Nullable;

/**
 * Finds the settings of topics that a request has changed, in the form of {@code topic:set}. The new values come from the
 * request, because the metadata may have somebody else's already. Immutable.
 */
record ChangedSettings(MetadataImage before, MetadataImage now, PluginKeys keys) {
    private static final ConfigDef OF_KAFKA = new ConfigDef();

    static {
        LogConfig.configKeys().values().forEach(OF_KAFKA::define);
    }

    List<MadeChange> of(AbstractRequest request, AbstractResponse response) {
        List<MadeChange> made = new ArrayList<>();
        if (request.data() instanceof IncrementalAlterConfigsRequestData asked && !asked.validateOnly()) {
            Set<String> stored = ((IncrementalAlterConfigsResponseData) response.data())
                    .responses().stream()
                            .filter(one -> isTopic(one.resourceType()) && one.errorCode() == Errors.NONE.code())
                            .map(one -> one.resourceName())
                            .collect(Collectors.toSet());
            for (var resource : asked.resources()) {
                if (isTopic(resource.resourceType()) && stored.contains(resource.resourceName())) {
                    List<SettingChange> settings = resource.configs().stream()
                            .map(one -> new SettingChange(one.name(), one.configOperation(), one.value()))
                            .toList();
                    change(resource.resourceName(), settings, false).ifPresent(made::add);
                }
            }
        } else if (request.data() instanceof AlterConfigsRequestData asked && !asked.validateOnly()) {
            Set<String> stored = ((AlterConfigsResponseData) response.data())
                    .responses().stream()
                            .filter(one -> isTopic(one.resourceType()) && one.errorCode() == Errors.NONE.code())
                            .map(one -> one.resourceName())
                            .collect(Collectors.toSet());
            for (var resource : asked.resources()) {
                if (isTopic(resource.resourceType()) && stored.contains(resource.resourceName())) {
                    List<SettingChange> settings = resource.configs().stream()
                            .map(one -> SettingChange.set(one.name(), one.value()))
                            .toList();
                    change(resource.resourceName(), settings, true).ifPresent(made::add);
                }
            }
        }
        return made;
    }

    private static boolean isTopic(byte type) {
        return type == ConfigResource.Type.TOPIC.id();
    }

    private Optional<MadeChange> change(String name, List<SettingChange> settings, boolean isReplacing) {
        Map<String, String> was = new HashMap<>(
                before.configs().configMapForResource(new ConfigResource(ConfigResource.Type.TOPIC, name)));
        Map<String, String> is = new HashMap<>(isReplacing ? Map.of() : was);
        Map<String, @Nullable String> ofPlugins = new HashMap<>();
        TopicImage topic = before.topics().getTopic(name);
        for (SettingChange setting : settings) {
            if (PluginTopicConfigs.isOfPlugin(setting.key())) {
                // The broker's check has turned APPEND and SUBTRACT into SET.
                ofPlugins.put(setting.key(), setting.isDelete() ? null : setting.value());
            } else if (!PluginTopicChanges.isOwn(setting.key())) {
                String value = setting.value() == null ? null : ProposedValues.value(setting, was, OF_KAFKA);
                is.compute(setting.key(), (same, previous) -> value);
                if (topic == null) {
                    // The topic was too new for this node, so an undo must not claim to know its previous value.
                    was.put(setting.key(), SecretKeys.HIDDEN);
                }
            }
        }
        Map<String, String> pluginsBefore = PluginTopicConfigs.of(before, name);
        Map<String, String> pluginsAfter =
                ofPlugins.isEmpty() ? pluginsBefore : PluginTopicChanges.after(pluginsBefore, ofPlugins, isReplacing);
        was.putAll(pluginsBefore);
        is.putAll(pluginsAfter);
        if (was.equals(is)) {
            return Optional.empty();
        }
        Uuid id = Optional.ofNullable(topic == null ? now.topics().getTopic(name) : topic)
                .map(TopicImage::id)
                .orElse(Uuid.ZERO_UUID);
        return Optional.of(new MadeChange(
                name,
                subjects(name, id, was, is),
                subjects(name, id, is, was),
                pluginsBefore,
                pluginsAfter,
                List.of()));
    }

    /** Returns one side of an entry: the topic's id, and the values that the other side lacks. */
    private Map<String, String> subjects(String name, Uuid id, Map<String, String> values, Map<String, String> others) {
        String subject = "topic/" + name;
        Map<String, String> subjects = new TreeMap<>(Map.of(subject, id.toString()));
        values.forEach((key, value) -> {
            if (!value.equals(others.get(key))) {
                ConfigDef.ConfigKey defined = OF_KAFKA.configKeys().get(key);
                subjects.put(
                        subject + "/" + key,
                        defined != null && !defined.type.isSensitive() ? value : keys.shown(key, value));
            }
        });
        return subjects;
    }
}
