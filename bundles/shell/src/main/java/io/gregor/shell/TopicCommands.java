package io.gregor.shell;

import io.gregor.internal.node.NodeConfig;
import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.Command;
import io.gregor.shell.internal.ParsedArguments;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.internal.topic.RecordReader;
import io.gregor.shell.internal.topic.RecordWriter;
import io.gregor.shell.internal.topic.TopicConfigs;
import io.gregor.shell.internal.topic.Topics;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.apache.felix.service.command.Descriptor;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Commands about the topics of the whole cluster, and to try one out. Immutable. */
@Component
public final class TopicCommands implements CommandSet {
    private static final int DEFAULT_RECORDS = 10;
    private static final int MOST_RECORDS = 200;

    private final ClusterAccess cluster;
    private final int nodeId;

    /** Called by Declarative Services. */
    @Activate
    public TopicCommands(@Reference ClusterAccess cluster, @Reference NodeConfig node) {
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
        return cluster.with(calls -> new Topics(calls).create(nodeId, wanted, words.has("--dry-run")));
    }

    @Command(name = "topic:settings", example = "topic:settings orders from=topic")
    @Descriptor("a topic's keys, Kafka's and the plugins', with value, type and help")
    @Arguments({"TOPIC: a topic that exists", Table.FILTERS})
    public Table settings(ParsedArguments words) {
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
    public Details set(ParsedArguments words) {
        Map<String, String> values = words.pairs(words.from(1));
        return cluster.with(
                calls -> new TopicConfigs(calls, nodeId).set(words.word(0), values, words.has("--dry-run")));
    }

    @Command(name = "topic:unset", example = "topic:unset orders retention.ms")
    @Descriptor("deletes values of a topic, also those of a plugin that is gone")
    @Arguments({
        "TOPIC: a topic that exists",
        "KEY...: keys that are set on it",
        "[--dry-run]: validates the change without applying it"
    })
    public Details unset(ParsedArguments words) {
        return cluster.with(
                calls -> new TopicConfigs(calls, nodeId).unset(words.word(0), words.from(1), words.has("--dry-run")));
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
    public Table read(ParsedArguments words) {
        int count = words.number("--count", 1, MOST_RECORDS).orElse(DEFAULT_RECORDS);
        OptionalInt partition = words.number("--partition", 0, Integer.MAX_VALUE);
        OptionalLong from = words.longNumber("--from", 0, Long.MAX_VALUE);
        return cluster.with(calls -> new RecordReader(calls, count).read(words.word(0), partition, from));
    }
}
