package io.gregor.transforms;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import io.gregor.api.metrics.PluginMetrics;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FilteredRecords;
import io.gregor.rules.ClusterTally;
import io.gregor.rules.Names;
import io.gregor.rules.Tally;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Runs a topic's rules over its records, and counts. Shared: any thread. */
@Component(service = Transforms.class, immediate = true)
public final class Transforms implements AutoCloseable {
    /** The columns of the tally. */
    enum Column {
        HITS,
        UNREADABLE
    }

    /** A node's budget for a call is wide, since one client's large batches must not disable the filters for all. */
    static final long LIMIT_MS = 25_000;

    static final long LIMIT_BYTES = 1L << 36;

    final ClusterTally<Column> tally;
    private final PluginMetrics.Counter counter;

    /** The node passes one object for as long as a topic's settings stay the same. */
    private final Map<AbstractConfig, List<Transform>> parsed = Collections.synchronizedMap(new WeakHashMap<>());

    @Activate
    public Transforms(
            @Reference PluginMetrics metrics, @Reference ClusterState state, @Reference ClusterMetadata metadata) {
        counter = metrics.counter("transform_records", "topic", "rule", "result");
        tally = new ClusterTally<>("transforms", Column.class, state, metadata);
    }

    /** The tally's subject. A topic's name has no slash. */
    static String subject(String topic, String rule) {
        return topic + "/" + rule;
    }

    /** {@code unreadable} gets each record that a rule cannot work on, with the rule's name. */
    void apply(
            Direction direction,
            FilteredRecords records,
            Consumer<FilteredRecord> remove,
            BiConsumer<FilteredRecord, String> unreadable) {
        String principal = Names.principal(records.context());
        List<FilteredRecord> left = Utils.toList(records);
        for (Transform rule : rules(direction, records)) {
            if (rule.appliesTo(principal)) {
                Run run = new Run(rule, records, remove, unreadable);
                left.removeIf(record -> !run.keeps(record));
                run.count(direction, principal);
            }
        }
    }

    /** Whether a batch may pass unread, because its rules only observe. They count it as unreadable. */
    boolean passesUnread(Direction direction, FilteredRecords batch, int count) {
        String principal = Names.principal(batch.context());
        List<Transform> rules = rules(direction, batch).stream()
                .filter(rule -> rule.appliesTo(principal))
                .toList();
        String topic = batch.partition().topic();
        for (Transform rule : rules) {
            Tally.Counts<Column> client = tally.own()
                    .of(subject(topic, rule.name()), principal, batch.context().clientId());
            client.example("partition=" + batch.partition().partition() + " in a batch that is too large or damaged");
            client.add(Column.UNREADABLE, count);
            counter.add(count, topic, rule.name(), "unreadable");
        }
        return rules.stream().allMatch(rule -> rule.mode() == Transform.Mode.OBSERVE);
    }

    private List<Transform> rules(Direction direction, FilteredRecords records) {
        List<Transform> rules = parsed.get(records.settings());
        if (rules == null) {
            rules = direction.rules(records.settings());
            parsed.put(records.settings(), rules);
        }
        return rules;
    }

    /** One rule on one partition. Owned by the thread of the call. */
    private final class Run {
        private final Transform rule;
        private final FilteredRecords records;
        private final Consumer<FilteredRecord> remove;
        private final BiConsumer<FilteredRecord, String> unreadable;
        private int hits;
        private int unread;
        private @Nullable FilteredRecord example;

        Run(
                Transform rule,
                FilteredRecords records,
                Consumer<FilteredRecord> remove,
                BiConsumer<FilteredRecord, String> unreadable) {
            this.rule = rule;
            this.records = records;
            this.remove = remove;
            this.unreadable = unreadable;
        }

        boolean keeps(FilteredRecord record) {
            Action.Effect effect = effect(record);
            if (Action.NONE.equals(effect)) {
                return true;
            }
            if (effect == null) {
                unread++;
            } else {
                hits++;
            }
            example = record;
            if (rule.mode() == Transform.Mode.OBSERVE) {
                return true;
            }
            if (effect == null) {
                unreadable.accept(record, rule.name());
            } else if (effect.removes()) {
                remove.accept(record);
            } else {
                effect.change().run();
            }
            return effect != null && !effect.removes();
        }

        private Action.@Nullable Effect effect(FilteredRecord record) {
            try {
                return rule.action().on(record, records);
            } catch (RuntimeException ofAnotherForm) {
                return null;
            }
        }

        void count(Direction direction, String principal) {
            if (example != null) {
                String topic = records.partition().topic();
                Tally.Counts<Column> client = tally.own()
                        .of(
                                subject(topic, rule.name()),
                                principal,
                                records.context().clientId());
                client.example("partition=" + records.partition().partition()
                        + (direction == Direction.READ
                                ? " offset=" + example.offset()
                                : " timestamp=" + example.timestamp()));
                client.add(Column.HITS, hits);
                client.add(Column.UNREADABLE, unread);
                counter.add(hits, topic, rule.name(), "hit");
                counter.add(unread, topic, rule.name(), "unreadable");
            }
        }
    }

    @Deactivate
    @Override
    public void close() {
        tally.close();
    }
}
