package io.gregor.shell.workbench.search;

import io.gregor.api.records.RecordDecoder;
import io.gregor.api.schemas.TypedRecords;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Need;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shared.topics.PluginTopicConfigs;
import io.gregor.shell.internal.brokers.ClusterAccess;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.command.LateServices;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.workbench.topic.LeadersLog;
import io.gregor.shell.workbench.topic.RecordReader;
import io.gregor.shell.workbench.topic.RecordWriter;
import io.gregor.shell.workbench.topic.RegistryDecoder;
import io.gregor.shell.workbench.topic.Topics;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.TopicImage;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands that write, read and search the records of a topic. Shared: any thread. */
@Component
public final class RecordCommands implements CommandSet {
    /** Each takes one of the shell's workers, and up to a core. */
    private static final int MOST_SEARCHES = 2;

    private static final Duration LONGEST_SEARCH = Duration.ofHours(1);

    /** The node does not notice when an HTTP client leaves, and checks its rights only at the beginning. */
    private static final Duration LONGEST_HTTP_SEARCH = Duration.ofSeconds(20);

    private final ClusterAccess cluster;
    private final Semaphore searches = new Semaphore(MOST_SEARCHES);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile io.gregor.api.cluster.@Nullable Topics pluginTopics;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<RecordDecoder> decoders = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable TypedRecords typed;

    /** Called by Declarative Services. */
    @Activate
    public RecordCommands(@Reference ClusterAccess cluster) {
        this.cluster = cluster;
    }

    @Command(
            name = "topic:write",
            judged = CommandSpec.Judged.NEVER,
            help = "writes one record, and waits for all in-sync replicas",
            arguments = {
                "TOPIC: a topic that exists",
                "VALUE: the record's value, in UTF-8",
                "[--key KEY]: its key; default: none",
                "[--header KEY=VALUE]...: a header",
                "[--partition N]: the partition; default: the one that the Java producer picks for the key"
                        + " or, without a key, any that has a leader"
            },
            example = "topic:write orders hello --key customer-7",
            details = """
                    It writes with `acks=all`, and never creates the topic. If a record filter drops the record, or a contract
                    makes it a dead letter, the result says so, and `stored` is false.""",
            console = Need.NAMED,
            httpOptions = {"--key", "--header", "--partition"},
            auditedWords = 1)
    @JsonNames("topic partition offset stored message")
    public Details write(Invocation call) {
        Caller caller = call.caller();
        caller.require(AclOperation.WRITE, ResourceType.TOPIC, call.word(0));
        RecordWriter.Content content =
                new RecordWriter.Content(call.value("--key"), call.word(1), call.pairs(call.values("--header")));
        OptionalInt partition = call.number("--partition", 0, Integer.MAX_VALUE);
        RequestContext user = caller.context().orElse(null);
        if (user != null) {
            var topics = LateServices.require(pluginTopics, "topics cannot be written yet");
            return cluster.with(calls -> RecordWriter.writeAs(
                            user, topics, Topics.find(calls.image(), call.word(0), partition), partition, content)
                    .describe(calls));
        }
        return cluster.with(calls ->
                new RecordWriter(calls).write(call.word(0), partition, content).describe(calls));
    }

    @Command(
            name = "topic:read",
            help = "shows the last records of a topic, oldest first, without joining a group",
            arguments = {
                "TOPIC: a topic that exists",
                "[--count N]: how many records; default " + Query.DEFAULT_RECORDS + ", at most " + Query.MOST_RECORDS,
                "[--partition N]: only this partition",
                "[--from OFFSET]: the first records from this offset on; 0 is the beginning"
            },
            example = "topic:read orders --count 3",
            details = """
                    It merges the partitions by timestamp, includes the records of open and aborted transactions, and
                    never creates the topic. The topic's contract or the schema registry decodes keys and values. In
                    JSON, an encoding is `utf8` or `base64`, and each header has `key`, `value`, `valueEncoding` and `valueBytes`.

                    Keys and values are cut off at 8 KiB, but their full size is reported. At most 32 headers are shown,
                    cut off at 256 bytes. The command skips a batch that has a record larger than 8 MiB, and stops
                    reading after 30 seconds.""",
            readOnly = true,
            console = Need.NAMED,
            httpOptions = {"--count", "--partition", "--from"})
    @JsonNames("partition offset timeMs key keyEncoding keyBytes value valueEncoding valueBytes headers"
            + " headerCount decodedKey decodedValue")
    public Table read(Invocation call) {
        RequestContext reader = reader(call.caller(), call.word(0));
        int count = call.number("--count", 1, Query.MOST_RECORDS).orElse(Query.DEFAULT_RECORDS);
        OptionalInt partition = call.number("--partition", 0, Integer.MAX_VALUE);
        OptionalLong from = call.longNumber("--from", 0, Long.MAX_VALUE);
        return cluster.with(
                calls -> new RecordReader(calls, call.word(0), count, reader, decoders()).read(partition, from));
    }

    @Command(
            name = "topic:search",
            help = "finds records by text, key, header, time, offset, or a condition on their fields",
            arguments = {
                "TOPIC: a topic that exists",
                "[TEXT]: the same as --text",
                "[--text TEXT]...: occurs in the key, the value or a header's value; upper and lower case differ",
                "[--key KEY]: the whole key",
                "[--header KEY[=VALUE]]...: a header, with any value or this one",
                "[--where CONDITION]...: a condition in CEL on fields in JSON, Avro or Protobuf",
                "[--since TIME]: at or after this time, such as 2h (ago) or 2027-01-31T14:00",
                "[--until TIME]: before this time",
                "[--partition N]: only this partition",
                "[--from OFFSET]: the first offset",
                "[--to OFFSET]: the last offset",
                "[--count N]: pauses when it has found so many; default " + Query.DEFAULT_RECORDS + ", at most "
                        + Query.MOST_RECORDS,
                "[--for DURATION]: pauses after this time; at most 1h, which is the default",
                "[--continue POSITION]: goes on where a search with the same criteria has paused",
                "[--pace PERCENT]: how much of the time it works, from 1 to 100; default " + Query.DEFAULT_PACE
            },
            example = "topic:search orders --where 'value.customer == \"c-17\"' --since 2h",
            details = """
                    A record must meet all criteria. The search reads one partition after the other, oldest records
                    first, and sees them as `topic:read` does. When it pauses or you interrupt it, its last line has the
                    position for `--continue`. See docs/operate/search.md.""",
            readOnly = true,
            console = Need.NAMED,
            httpOptions = {
                "--text",
                "--key",
                "--header",
                "--where",
                "--since",
                "--until",
                "--partition",
                "--from",
                "--to",
                "--count",
                "--for",
                "--continue"
            })
    @JsonNames(
            "records{partition offset timeMs key keyEncoding keyBytes value valueEncoding valueBytes headers"
                    + " headerCount decodedKey decodedValue transaction} searched searchedBytes recordsLeftOut partitionsLeftOut progress continue obstacle")
    public Details search(Invocation call) {
        Caller caller = call.caller();
        RequestContext reader = reader(caller, call.word(0));
        TopicImage topic = Topics.find(cluster.image(), call.word(0), OptionalInt.empty());
        Query query = Query.of(
                call,
                topic.partitions().size(),
                ZonedDateTime.now(ZoneId.systemDefault()),
                caller.isOwnUser() ? LONGEST_SEARCH : LONGEST_HTTP_SEARCH);
        // An HTTP client sees nothing before the end.
        Predicate<String> progress = caller.isOwnUser() ? text -> call.progress(text) : text -> true;
        if (!searches.tryAcquire()) {
            throw new IllegalArgumentException("searches=" + MOST_SEARCHES
                    + " already run on this node; wait for one, or search on another broker");
        }
        try {
            Conditions conditions = conditions(call, caller);
            Findings findings = new Findings(topic.name(), decoders(), filters(caller, topic.name()));
            return EngineThread.call(() -> {
                try (LeadersLog log = new LeadersLog(cluster::connect, topic, reader)) {
                    return new Search(log, query, conditions, findings, Time.SYSTEM, progress).run();
                }
            });
        } finally {
            searches.release();
        }
    }

    private List<RecordDecoder> decoders() {
        return Stream.<RecordDecoder>concat(
                        decoders.stream(), Stream.ofNullable(typed).map(RegistryDecoder::new))
                .toList();
    }

    /** The names in the topic's settings {@code filter.NAME.KEY}, for a user who may see those. */
    private List<String> filters(Caller caller, String topic) {
        if (!caller.may(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic)) {
            return List.of();
        }
        Set<String> keys = PluginTopicConfigs.of(cluster.image(), topic).keySet();
        return PluginTopicConfigs.filterNames(keys).stream().sorted().toList();
    }

    private @Nullable Conditions conditions(Invocation call, Caller caller) {
        if (!call.has("--where")) {
            return null;
        }
        return new Conditions(
                LateServices.require(typed, "fields cannot be read yet"),
                call.values("--where"),
                call.word(0),
                caller.context()
                        .map(RequestContext::principal)
                        .orElse(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, caller.user())));
    }

    /** Null for the node's own user, who reads as the broker. */
    private @Nullable RequestContext reader(Caller caller, String topic) {
        caller.require(AclOperation.READ, ResourceType.TOPIC, topic);
        try {
            caller.context()
                    .ifPresent(user -> LateServices.require(pluginTopics, "topics cannot be read yet")
                            .checkRead(user, topic));
        } catch (ApiException guarded) {
            throw new IllegalArgumentException(guarded.getMessage(), guarded);
        }
        return caller.context().orElse(null);
    }
}
