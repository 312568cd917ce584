package io.gregor.shell;

import io.gregor.api.records.RecordDecoder;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.Caller;
import io.gregor.shell.internal.Command;
import io.gregor.shell.internal.ParsedArguments;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.internal.topic.RecordReader;
import io.gregor.shell.internal.topic.RecordWriter;
import io.gregor.shell.internal.topic.TopicChange;
import io.gregor.shell.internal.topic.TopicConfigs;
import io.gregor.shell.internal.topic.Topics;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands about the topics of the whole cluster, and to try one out. Immutable. */
@Component
public final class TopicCommands implements CommandSet {
    private static final int DEFAULT_RECORDS = 10;
    private static final int MOST_RECORDS = 200;

    private final ClusterAccess cluster;
    private final TopicChanges changes;
    private final int nodeId;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile io.gregor.api.cluster.@Nullable Topics readers;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<RecordDecoder> decoders = List.of();

    /** Called by Declarative Services. */
    @Activate
    public TopicCommands(
            @Reference ClusterAccess cluster, @Reference TopicChanges changes, @Reference NodeConfig node) {
        this.changes = changes;
        this.cluster = cluster;
        this.nodeId = node.nodeId();
    }

    @Command(
            name = "topic:list",
            example = "topic:list --sort -records --top 5",
            details =
                    """
                    If a topic's partitions differ in replication factor, the largest is shown. `records` counts
                    offsets, so it includes transaction markers and the records that compaction has removed.""")
    @Descriptor("lists the cluster's topics with their partitions, problems, records and own settings")
    @JsonNames("topic id internal partitions replicationFactor underReplicated offline records config")
    public Table list(List<String> filters) {
        return cluster.with(calls -> new Topics(calls).list(nodeId)).matching(filters);
    }

    @Command(
            name = "topic:create",
            example = "topic:create orders --partitions 6 --set retention.ms=86400000",
            details = "The journal does not record this.")
    @Descriptor("creates a topic")
    @Arguments({
        "NAME: letters, digits, dots, underscores and hyphens",
        "[--partitions N]: the number of partitions; default: num.partitions",
        "[--replication-factor N]: the number of replicas of each partition; default: default.replication.factor",
        "[--set KEY=VALUE]...: a setting of the topic, such as cleanup.policy=compact",
        "[--dry-run]: validates the topic without creating it"
    })
    @JsonNames("topic partitions replicationFactor dryRun message")
    public Details create(ParsedArguments words) {
        Topics.Wanted wanted = new Topics.Wanted(
                words.word(0),
                words.number("--partitions", 1, Integer.MAX_VALUE).orElse(-1),
                words.number("--replication-factor", 1, Short.MAX_VALUE).orElse(-1),
                words.pairs(words.values("--set")));
        Details created = cluster.with(calls -> new Topics(calls).create(nodeId, wanted, words.has("--dry-run")));
        cluster.await(image -> words.has("--dry-run") || image.topics().getTopic(wanted.name()) != null);
        return created;
    }

    @Command(name = "topic:partitions", example = "topic:partitions orders")
    @Descriptor("lists a topic's partitions with their leader, replicas, ISR, first offset and end offset")
    @Arguments("TOPIC: a topic that exists")
    @JsonNames("partition leader replicas isr firstOffset endOffset")
    public Table partitions(CommandSession session, ParsedArguments words) {
        Caller.of(session).require(AclOperation.DESCRIBE, ResourceType.TOPIC, words.word(0));
        return cluster.with(calls -> new Topics(calls).describe(words.word(0)));
    }

    @Command(
            name = "topic:settings",
            example = "topic:settings orders from=topic",
            details = "For the settings of plugins, see docs/extend/settings.md.")
    @Descriptor("lists a topic's settings, including those of plugins, with their value, type and description")
    @Arguments({"TOPIC: a topic that exists", Table.FILTERS})
    @JsonNames("key value from type about")
    public Table settings(CommandSession session, ParsedArguments words) {
        Caller.of(session).require(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, words.word(0));
        return cluster.with(calls -> new TopicConfigs(calls, nodeId).show(words.word(0)))
                .matching(words.from(1));
    }

    @Command(
            name = "topic:set",
            example = "topic:set orders retention.ms=86400000",
            details =
                    """
                    `change:undo` restores the previous values. To set a `filter.*` key although the cluster has Apache
                    Kafka brokers, which run no filters, add `gregor.force=true`.""")
    @Descriptor("changes settings of a topic; if one value is refused, none is applied")
    @Arguments({
        "TOPIC: a topic that exists",
        "KEY=VALUE...: a topic setting of Kafka or of a plugin",
        "[--dry-run]: validates the change without applying it"
    })
    @JsonNames("change dryRun changes{key before after} message")
    public Details set(CommandSession session, ParsedArguments words) {
        return changes.apply(
                Caller.of(session),
                new TopicChange(words.word(0), new TreeMap<>(words.pairs(words.from(1)))),
                words.has("--dry-run"));
    }

    @Command(name = "topic:unset", example = "topic:unset orders retention.ms")
    @Descriptor("deletes settings of a topic, even those of a plugin that is no longer deployed")
    @Arguments({
        "TOPIC: a topic that exists",
        "KEY...: keys that are set on it",
        "[--dry-run]: validates the change without applying it"
    })
    @JsonNames("change dryRun changes{key before after} message")
    public Details unset(CommandSession session, ParsedArguments words) {
        Caller caller = Caller.of(session);
        caller.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, words.word(0));
        return changes.apply(
                caller,
                cluster.with(calls -> new TopicConfigs(calls, nodeId).unsetting(words.word(0), words.from(1))),
                words.has("--dry-run"));
    }

    @Command(
            name = "topic:write",
            example = "topic:write orders hello --key customer-7",
            details = "It writes with `acks=all`, and never creates the topic.")
    @Descriptor("writes one record, and waits for all in-sync replicas")
    @Arguments({
        "TOPIC: a topic that exists",
        "VALUE: the record's value, in UTF-8",
        "[--key KEY]: its key; default: none",
        "[--header KEY=VALUE]...: a header",
        "[--partition N]: the partition; default: the one that the Java producer picks for the key"
                + " or, without a key, any that has a leader"
    })
    @JsonNames("topic partition offset message")
    public Details write(ParsedArguments words) {
        RecordWriter.Content content =
                new RecordWriter.Content(words.value("--key"), words.word(1), words.pairs(words.values("--header")));
        OptionalInt partition = words.number("--partition", 0, Integer.MAX_VALUE);
        return cluster.with(calls -> new RecordWriter(calls).write(words.word(0), partition, content));
    }

    @Command(
            name = "topic:read",
            example = "topic:read orders --count 3",
            details =
                    """
                    It merges the partitions by timestamp, includes the records of open and aborted transactions, and
                    never creates the topic. If the topic has a contract, the contract decodes the keys and values. In
                    JSON, an encoding is `utf8` or `base64`, and each header has `key`, `value` and `valueEncoding`.

                    Keys and values are cut off at 8 KiB, but their full size is reported. At most 32 headers are shown,
                    cut off at 256 bytes. The command skips a batch that has a record larger than 8 MiB, and stops
                    reading after 30 seconds.""")
    @Descriptor("shows the last records of a topic, oldest first, without joining a group")
    @Arguments({
        "TOPIC: a topic that exists",
        "[--count N]: how many records; default " + DEFAULT_RECORDS + ", at most " + MOST_RECORDS,
        "[--partition N]: only this partition",
        "[--from OFFSET]: the first records from this offset on; 0 is the beginning"
    })
    @JsonNames("partition offset timeMs key keyEncoding keyBytes value valueEncoding valueBytes headers"
            + " decodedKey decodedValue")
    public Table read(CommandSession session, ParsedArguments words) {
        RequestContext reader = reader(Caller.of(session), words.word(0));
        int count = words.number("--count", 1, MOST_RECORDS).orElse(DEFAULT_RECORDS);
        OptionalInt partition = words.number("--partition", 0, Integer.MAX_VALUE);
        OptionalLong from = words.longNumber("--from", 0, Long.MAX_VALUE);
        return cluster.with(
                calls -> new RecordReader(calls, count).of(reader, decoders).read(words.word(0), partition, from));
    }

    /** Null for the node's own user, who reads as the broker. */
    private @Nullable RequestContext reader(Caller caller, String topic) {
        caller.require(AclOperation.READ, ResourceType.TOPIC, topic);
        try {
            caller.context().ifPresent(user -> LateServices.require(readers, "topics cannot be read yet")
                    .checkRead(user, topic));
        } catch (ApiException guarded) {
            throw new IllegalArgumentException(guarded.getMessage(), guarded);
        }
        return caller.context().orElse(null);
    }
}
