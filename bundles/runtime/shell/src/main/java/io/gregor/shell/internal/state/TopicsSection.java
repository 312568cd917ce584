package io.gregor.shell.internal.state;

import io.gregor.api.shell.StateStep;
import io.gregor.shared.text.Printable;
import io.gregor.shared.topics.PluginTopicConfigs;
import io.gregor.shared.topics.StateTopics;
import io.gregor.shell.internal.output.StatusException;
import io.gregor.shell.internal.topic.TopicChange;
import io.gregor.shell.internal.topic.TopicUse;
import io.gregor.shell.internal.topic.Topics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.storage.internals.log.LogConfig;

/** The topics with their settings, and with the sections that plugins add. Owned by the thread that runs the command. */
final class TopicsSection implements Section {
    private static final String PARTITIONS = "partitions";
    private static final String REPLICAS = "replication-factor";
    private static final String SETTINGS = "settings";
    private static final List<String> OWN = List.of(PARTITIONS, REPLICAS, SETTINGS);
    private static final int NAMED_TOPICS = 5;

    /** What a contract sets on its dead-letter topic, so that it takes every letter and keeps it as safe as a record. */
    private static final Set<String> GIVEN_BY_CONTRACT = Set.of(
            TopicUse.DEAD_LETTERS_OF,
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
            TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
            TopicConfig.RETENTION_MS_CONFIG);

    private final MetadataImage image;
    private final NodeKeys keys;
    private final PluginParts plugins;
    private final List<PluginParts.Part> parts;
    private final Set<String> publicKeys;
    private final boolean canMoveReplicas;
    private final Set<String> kafkasKeys = Set.copyOf(LogConfig.configNames());

    /**
     * Reads the topics of an image.
     *
     * @param publicKeys the keys of plugins whose values are known to be no secret
     * @param canMoveReplicas whether the command {@code topic:replicas} exists
     */
    TopicsSection(
            MetadataImage image, NodeKeys keys, PluginParts plugins, Set<String> publicKeys, boolean canMoveReplicas) {
        this.image = image;
        this.keys = keys;
        this.plugins = plugins;
        this.parts = plugins.sections(true, OWN);
        this.publicKeys = publicKeys;
        this.canMoveReplicas = canMoveReplicas;
    }

    @Override
    public String name() {
        return "topics";
    }

    @Override
    public Optional<AclOperation> right() {
        return Optional.empty();
    }

    private static boolean isInternal(String topic) {
        return Topic.isInternal(topic) || StateTopics.isState(topic);
    }

    private boolean sees(String topic) {
        return keys.caller().may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic)
                && keys.caller().may(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic);
    }

    private Stream<TopicImage> topics() {
        return image.topics().topicsByName().values().stream().filter(topic -> !isInternal(topic.name()));
    }

    private Values settings(String topic) {
        return new Values(
                plugins.withoutOwn(topic, TopicChange.stored(image, topic)),
                (key, value) -> !PluginTopicConfigs.isOfPlugin(key) || publicKeys.contains(key),
                keys.current()::ofTopics,
                key -> key);
    }

    @Override
    public Object export(Consumer<String> notes) {
        Map<String, Object> all = new TreeMap<>();
        topics().filter(topic -> sees(topic.name())).forEach(topic -> {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put(PARTITIONS, Integer.toString(topic.partitions().size()));
            one.put(REPLICAS, Integer.toString(Topics.replicationFactor(topic)));
            one.put(SETTINGS, settings(topic.name()).export());
            parts.forEach(part -> one.put(part.name(), part.export(topic.name())));
            one.values().removeIf(Map.of()::equals);
            all.put(topic.name(), one);
        });
        if (!keys.caller().seesAll()) {
            notes.accept("topics are left out unless this user has DESCRIBE and DESCRIBE_CONFIGS on them");
        }
        return all;
    }

    @Override
    public void compare(FileValue wanted, Plan plan) {
        if (plan.prunes()) {
            if (!topics().allMatch(topic -> sees(topic.name()))) {
                throw StatusException.denied("not allowed to principal="
                        + keys.caller().user() + ": --prune needs DESCRIBE and DESCRIBE_CONFIGS on all topics");
            }
            List<String> others = topics().map(TopicImage::name)
                    .filter(name -> !wanted.children().containsKey(name))
                    .sorted()
                    .toList();
            if (!others.isEmpty()) {
                plan.note("topics=" + Printable.firstOf(others, NAMED_TOPICS, ",")
                        + " are not in the file, and stay with their settings and rules; topic:delete deletes one");
            }
        }
        List<String> known = Stream.concat(OWN.stream(), parts.stream().map(PluginParts.Part::name))
                .toList();
        wanted.children().forEach((name, topic) -> {
            if (!Topic.isValid(name) || isInternal(name)) {
                throw topic.wrong("it must be a name of letters, digits, '.', '_' and '-', and no internal topic");
            }
            keys.caller().require(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
            keys.caller().require(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, name);
            plugins.requireKnown(topic, known, plan);
            compare(name, topic, plan);
        });
    }

    private void compare(String name, FileValue wanted, Plan plan) {
        TopicImage present = image.topics().getTopic(name);
        boolean isNew = present == null;
        Values.Difference difference = difference(name, wanted.child(SETTINGS), plan);
        boolean waits =
                plan.has(Stage.PLUGINS) && difference.set().keySet().stream().anyMatch(PluginTopicConfigs::isOfPlugin);
        // The route of topic:create takes no settings.
        boolean isSetAtOnce = isNew && keys.caller().isOwnUser();
        if (present == null) {
            StateStep create = StateStep.of("topic:create", name)
                    .with(
                            "--" + PARTITIONS,
                            number(wanted, PARTITIONS).map(String::valueOf).stream()
                                    .toList())
                    .with(
                            "--" + REPLICAS,
                            number(wanted, REPLICAS).map(String::valueOf).stream()
                                    .toList())
                    .with("--set", difference.pairs(key -> isSetAtOnce));
            plan.add(new Step(Stage.TOPICS, create, wanted)
                    .hiding(difference.secrets())
                    .tentativeIf(waits));
        } else {
            resize(present, wanted, plan);
        }
        difference
                .setting(key -> !isSetAtOnce, "topic:set", name)
                .ifPresent(command -> plan.add(new Step(Stage.TOPICS, isNew ? command.losing("") : command, wanted)
                        .hiding(difference.secrets())
                        .tentativeIf(waits)
                        .onNewSubjectIf(isNew)));
        difference
                .unsetting(key -> true, "topic:unset", name)
                .ifPresent(command -> plan.add(new Step(Stage.REMOVALS, command, wanted)
                        .tentativeIf(!difference.set().isEmpty())));
        // A rule may need the one before it, as a mask needs the contract's schema.
        AtomicBoolean hasEarlierRule = new AtomicBoolean();
        parts.forEach(part -> part.compare(name, wanted, plan, step -> step.tentativeIf(hasEarlierRule.getAndSet(true))
                .onNewSubjectIf(isNew)));
    }

    private Values.Difference difference(String topic, FileValue typed, Plan plan) {
        FileValue wanted = plugins.withoutOwn(topic, typed, TopicChange.stored(image, topic));
        Values present = settings(topic);
        wanted.children().forEach((key, value) -> {
            if (!kafkasKeys.contains(key)
                    && !PluginTopicConfigs.isOfPlugin(key)
                    && !present.stored().containsKey(key)) {
                throw value.unknown(kafkasKeys);
            }
        });
        Values.Difference difference = present.compare(wanted.children(), plan);
        if (present.stored().containsKey(TopicUse.DEAD_LETTERS_OF)) {
            difference.unset().removeAll(GIVEN_BY_CONTRACT);
        }
        if (difference.unset().removeIf(key -> !present.isVisible().test(key, ""))) {
            plan.note(
                    "topic=" + topic
                            + " has hidden settings that are not pruned, because a plugin that is off may keep them; topic:unset deletes them");
        }
        return difference;
    }

    private void resize(TopicImage topic, FileValue wanted, Plan plan) {
        int partitions = topic.partitions().size();
        number(wanted, PARTITIONS).filter(count -> count != partitions).ifPresent(count -> {
            if (count > partitions) {
                plan.add(new Step(Stage.TOPICS, StateStep.of("topic:grow", topic.name(), count.toString()), wanted));
            } else {
                plan.cannotApply(
                        wanted.child(PARTITIONS),
                        "topic=" + topic.name() + " has " + partitions
                                + ", and a topic cannot lose partitions; correct the file");
            }
        });
        int replicas = Topics.replicationFactor(topic);
        number(wanted, REPLICAS).filter(count -> count != replicas).ifPresent(count -> {
            StateStep command = StateStep.of("topic:replicas", topic.name(), count.toString())
                    .with("--wait", true)
                    .losing(count < replicas ? "topic=" + topic.name() + " keeps fewer copies of its records" : "");
            if (canMoveReplicas) {
                // min.insync.replicas rises after the replicas, and falls before them.
                plan.add(new Step(count < replicas ? Stage.REMOVALS : Stage.TOPICS, command, wanted)
                        .tentativeIf(count < replicas));
            } else {
                plan.cannotApply(
                        wanted.child(REPLICAS),
                        "topic=" + topic.name() + " has " + replicas
                                + ", and only a plugin moves replicas; add balance: {} under plugins");
            }
        });
    }

    private static Optional<Integer> number(FileValue topic, String key) {
        return topic.get(key).map(value -> {
            if (!value.text().matches("0*[1-9]\\d{0,8}")) {
                throw value.wrong("it must be a number >= 1");
            }
            return Integer.valueOf(value.text());
        });
    }
}
