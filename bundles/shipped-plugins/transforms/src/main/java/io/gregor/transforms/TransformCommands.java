package io.gregor.transforms;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.CommandProvider;
import io.gregor.api.shell.Panel;
import io.gregor.api.shell.Rows;
import io.gregor.api.shell.ShellCommand;
import io.gregor.api.shell.ShellCommand.Access;
import io.gregor.rules.RuleJson;
import io.gregor.rules.Tally;
import io.gregor.rules.TextFile;
import io.gregor.rules.TopicArgument;
import io.gregor.rules.Words;
import io.gregor.shared.shell.JsonNames;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The commands {@code transform:*} and their panels. Shared: any thread. */
@Component
public final class TransformCommands implements CommandProvider {
    private static final String TOPIC = "TOPIC: a topic that exists";
    private static final String RULE = "RULE: the name of the rule";
    private static final String DRY_RUN = "[--dry-run]: checks the change without applying it";

    private final Transforms transforms;
    private final ClusterMetadata metadata;

    private record Stored(String topic, Direction direction, String name, RuleJson json) {}

    @Activate
    public TransformCommands(@Reference Transforms transforms, @Reference ClusterMetadata metadata) {
        this.transforms = transforms;
        this.metadata = metadata;
    }

    @Override
    public List<String> suggest(String command, String argument) {
        return switch (argument) {
            case "RULE" ->
                metadata.topicNames().stream()
                        .flatMap(this::stored)
                        .map(Stored::name)
                        .toList();
            case "--on" -> Words.all(Direction.class);
            case "--mode" -> Words.all(Transform.Mode.class);
            default -> List.of();
        };
    }

    @ShellCommand(
            name = "transform:set",
            help = "sets a rule that masks, hides or transforms a topic's records; an existing rule keeps the"
                    + " options you omit",
            example = "transform:set orders cards --mask card.number --except User:billing",
            console = Access.LOGIN,
            arguments = {
                TOPIC,
                RULE,
                "[--mask FIELD]...: replaces this field of each value, such as card.number",
                "[--with TEXT]: the text that replaces a masked field; default: ***",
                "[--hide CONDITION]: hides the records that match, such as value.level=secret or"
                        + " headers.tenant!={user}, where {user} is the consumer's user name",
                "[--connect KEY=VALUE]...: a transforms or predicates setting, as in Kafka Connect",
                "[--connect-file FILE]: takes those settings from a connector's properties file, given by its"
                        + " absolute path on this node",
                "[--on WHEN]: read or write; default: read",
                "[--principal PRINCIPAL]...: only for these principals; each name may end in *",
                "[--except PRINCIPAL]...: exempts these principals",
                "[--mode MODE]: observe or apply; default: apply",
                "[--force]: applies the change even if a broker lacks the plugin or runs Apache Kafka",
                DRY_RUN
            })
    public synchronized String set(CommandCall call) throws IOException {
        String topic =
                TopicArgument.of(call, AclOperation.ALTER_CONFIGS, metadata).name();
        String name = call.arguments().get(1);
        Map<String, Stored> rules = byName(topic);
        Stored before = rules.getOrDefault(name, new Stored(topic, Direction.READ, name, RuleJson.EMPTY));
        Direction direction = call.option("--on")
                .map(word -> Words.parse(Direction.class, "on", word))
                .orElse(before.direction());
        RuleJson json = before.json()
                .withOptions(call, List.of("mask", "with", "hide", "mode"))
                .withOptions(call, Transform.SELECTORS)
                .with("connect", connectKeys(call));
        Transform rule = Transform.of(name, json, direction);
        rules.put(name, new Stored(topic, direction, name, json));
        return "rule=" + name + " on=" + Words.of(direction) + " mode=" + Words.of(rule.mode()) + ": "
                + store(call, topic, rules);
    }

    /** A connector's other keys may be secret. */
    private static List<String> connectKeys(CommandCall call) throws IOException {
        Properties file = new Properties();
        file.load(new StringReader(call.option("--connect-file")
                .map(call::file)
                .map(TextFile::read)
                .orElse("")));
        if (call.has("--connect-file") && !file.containsKey("transforms")) {
            throw new IllegalArgumentException("--connect-file must be a properties file with the key transforms");
        }
        return Stream.concat(
                        file.stringPropertyNames().stream()
                                .sorted()
                                .filter(key -> key.matches("(transforms|predicates)(\\..*)?"))
                                .map(key -> key + "=" + file.getProperty(key)),
                        call.options("--connect").stream())
                .toList();
    }

    @ShellCommand(
            name = "transform:unset",
            help = "deletes a rule of a topic",
            example = "transform:unset orders cards",
            console = Access.LOGIN,
            arguments = {TOPIC, RULE, DRY_RUN})
    public synchronized String unset(CommandCall call) {
        String topic =
                TopicArgument.of(call, AclOperation.ALTER_CONFIGS, metadata).name();
        Map<String, Stored> rules = byName(topic);
        if (rules.remove(call.arguments().get(1)) == null) {
            throw new IllegalArgumentException("rule=" + call.arguments().get(1) + " must be one of " + rules.keySet());
        }
        return store(call, topic, rules);
    }

    private static String store(CommandCall call, String topic, Map<String, Stored> rules) {
        Map<String, @Nullable String> values =
                new HashMap<>(call.has("--force") ? Map.of("gregor.force", "true") : Map.of());
        for (Direction direction : Direction.values()) {
            ObjectNode all = JsonNodeFactory.instance.objectNode();
            rules.values().stream()
                    .filter(rule -> rule.direction() == direction)
                    .forEach(rule -> all.set(rule.name(), rule.json().fields()));
            values.put(direction.key(), all.isEmpty() ? null : all.toString());
        }
        return call.changeTopic(topic, values);
    }

    @ShellCommand(
            name = "transform:list",
            help = "lists the rules of all topics, and how many records each has affected",
            readOnly = true,
            console = Access.LOGIN)
    @Panel(
            title = "Transforms",
            rates = "hits",
            buttons = {"transform:set", "transform:unset"})
    @JsonNames("topic rule on mode for hits action")
    public Rows list(CommandCall call) {
        Rows rows = new Rows("TOPIC", "RULE", "ON", "MODE", "FOR", "HITS", "ACTION");
        Map<String, Long> hits = transforms.tally.sums(Transforms.Column.HITS, rows::note);
        visible(call)
                .forEach((subject, rule) -> rows.add(
                        rule.topic(),
                        rule.name(),
                        Words.of(rule.direction()),
                        rule.json().text("mode", "apply"),
                        rule.json().describe(Transform.SELECTORS),
                        hits.getOrDefault(subject, 0L),
                        rule.json().describe(Transform.ACTIONS)));
        return rows;
    }

    @ShellCommand(
            name = "transform:hits",
            help = "lists for each rule and client the records that it affects, or would affect, and those it"
                    + " cannot parse",
            readOnly = true,
            console = Access.LOGIN)
    @Panel(title = "Whom the transforms hit", bars = "hits")
    @JsonNames("topic rule principal clientId hits unreadable example")
    public Rows hits(CommandCall call) {
        Rows rows = new Rows("TOPIC", "RULE", "PRINCIPAL", "CLIENT-ID", "HITS", "UNREADABLE", "EXAMPLE");
        Map<String, Stored> rules = visible(call);
        for (Tally.Row<Transforms.Column> row : transforms.tally.rows(rows::note)) {
            Stored rule = rules.get(row.who().subject());
            if (rule != null) {
                rows.add(
                        rule.topic(),
                        rule.name(),
                        row.who().principal(),
                        row.who().clientId(),
                        row.count(Transforms.Column.HITS),
                        row.count(Transforms.Column.UNREADABLE),
                        row.example());
            }
        }
        return rows;
    }

    private Map<String, Stored> visible(CommandCall call) {
        Map<String, Stored> all = new LinkedHashMap<>();
        metadata.topicNames().stream()
                .sorted()
                .flatMap(this::stored)
                .filter(rule -> call.isAllowed(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, rule.topic()))
                .forEach(rule -> all.put(Transforms.subject(rule.topic(), rule.name()), rule));
        return all;
    }

    private Map<String, Stored> byName(String topic) {
        Map<String, Stored> rules = new LinkedHashMap<>();
        stored(topic).forEach(rule -> {
            if (rules.put(rule.name(), rule) != null) {
                throw new IllegalArgumentException(
                        "rule=" + rule.name() + " exists on read and on write; rename one with topic:set");
            }
        });
        return rules;
    }

    private Stream<Stored> stored(String topic) {
        return Stream.of(Direction.values())
                .flatMap(direction -> metadata.settings(topic, direction.definition()).stream()
                        .flatMap(settings -> RuleJson.parse(settings.getString(direction.key()))
                                .fields()
                                .propertyStream())
                        .map(rule -> new Stored(topic, direction, rule.getKey(), RuleJson.of(rule.getValue()))));
    }
}
