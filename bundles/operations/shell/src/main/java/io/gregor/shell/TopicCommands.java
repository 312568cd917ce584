package io.gregor.shell;

import io.gregor.api.records.RecordDecoder;
import io.gregor.internal.node.NodeConfig;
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

    @Command(name = "topic:list", example = "topic:list --sort -records --top 5")
    @Descriptor("topics of the cluster: partitions, replicas, problems, records, own settings")
    public Table list(List<String> filters) {
        return cluster.with(calls -> new Topics(calls).list(nodeId)).matching(filters);
    }

    @Command(name = "topic:create", example = "topic:create orders --partitions 6 --set retention.ms=86400000")
    @Descriptor("creates a topic")
    @Arguments({
        "NAME: letters, digits, dots, underscores and hyphens",
        "[--partitions N]: default: num.partitions",
        "[--replication-factor N]: default: default.replication.factor",
        "[--set KEY=VALUE]...: a setting of the topic, such as cleanup.policy=compact",
        "[--dry-run]: validates the topic without creating it"
    })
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
    @Descriptor("a topic's partitions: leader, replicas, those in sync, first and end offset")
    @Arguments("TOPIC: a topic that exists")
    public Table partitions(CommandSession session, ParsedArguments words) {
        Caller.of(session).require(AclOperation.DESCRIBE, ResourceType.TOPIC, words.word(0));
        return cluster.with(calls -> new Topics(calls).describe(words.word(0)));
    }

    @Command(name = "topic:settings", example = "topic:settings orders from=topic")
    @Descriptor("a topic's keys, Kafka's and the plugins', with value, type and help")
    @Arguments({"TOPIC: a topic that exists", Table.FILTERS})
    public Table settings(CommandSession session, ParsedArguments words) {
        Caller.of(session).require(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, words.word(0));
        return cluster.with(calls -> new TopicConfigs(calls, nodeId).show(words.word(0)))
                .matching(words.from(1));
    }

    @Command(name = "topic:set", example = "topic:set orders retention.ms=86400000")
    @Descriptor("sets values of a topic, all of them or none")
    @Arguments({
        "TOPIC: a topic that exists",
        "KEY=VALUE...: a setting of Kafka or a plugin; gregor.force=true allows a key filter.* beside Kafka's brokers",
        "[--dry-run]: validates the change without applying it"
    })
    public Details set(CommandSession session, ParsedArguments words) {
        return changes.apply(
                Caller.of(session),
                new TopicChange(words.word(0), new TreeMap<>(words.pairs(words.from(1)))),
                words.has("--dry-run"));
    }

    @Command(name = "topic:unset", example = "topic:unset orders retention.ms")
    @Descriptor("deletes values of a topic, also those of a plugin that is gone")
    @Arguments({
        "TOPIC: a topic that exists",
        "KEY...: keys that are set on it",
        "[--dry-run]: validates the change without applying it"
    })
    public Details unset(CommandSession session, ParsedArguments words) {
        Caller caller = Caller.of(session);
        caller.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, words.word(0));
        return changes.apply(
                caller,
                cluster.with(calls -> new TopicConfigs(calls, nodeId).unsetting(words.word(0), words.from(1))),
                words.has("--dry-run"));
    }

    @Command(name = "topic:write", example = "topic:write orders hello --key customer-7")
    @Descriptor("writes one record, and waits for all in-sync replicas")
    @Arguments({
        "TOPIC: a topic that exists",
        "VALUE: the record's value, in UTF-8",
        "[--key KEY]: its key; default: none",
        "[--header KEY=VALUE]...: a header",
        "[--partition N]: default: by the key as Java's producer, or any without a key"
    })
    public Details write(ParsedArguments words) {
        RecordWriter.Content content =
                new RecordWriter.Content(words.value("--key"), words.word(1), words.pairs(words.values("--header")));
        OptionalInt partition = words.number("--partition", 0, Integer.MAX_VALUE);
        return cluster.with(calls -> new RecordWriter(calls).write(words.word(0), partition, content));
    }

    @Command(name = "topic:read", example = "topic:read orders --count 3")
    @Descriptor("the last records of a topic, oldest first; joins no group")
    @Arguments({
        "TOPIC: a topic that exists",
        "[--count N]: how many records; default " + DEFAULT_RECORDS + ", at most " + MOST_RECORDS,
        "[--partition N]: only this partition",
        "[--from OFFSET]: the first records from this offset on; 0 is the beginning"
    })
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
