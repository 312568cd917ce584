package io.gregor.shell;

import io.gregor.internal.change.Journal;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shared.topics.PluginTopicChanges;
import io.gregor.shell.internal.Caller;
import io.gregor.shell.internal.ChangeProgress;
import io.gregor.shell.internal.Preview;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.internal.plugin.SettingChanges;
import io.gregor.shell.internal.topic.TopicChange;
import io.gregor.shell.internal.topic.TopicConfigs;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.image.MetadataImage;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Changes the settings of topics, records that in the journal, and takes it back. Shared: any thread. */
@Component(service = {TopicChanges.class, SettingChanges.class})
public final class TopicChanges implements SettingChanges {
    private static final long NONE = -1;
    private static final long JOURNAL_LIMIT_S = 30;
    private static final int SHOWN_CHARS = 60;

    private final ClusterAccess cluster;
    private final ChangeSubmitter changes;
    private final int nodeId;

    /** Called by Declarative Services. */
    @Activate
    public TopicChanges(
            @Reference ClusterAccess cluster, @Reference ChangeSubmitter changes, @Reference NodeConfig node) {
        this.cluster = cluster;
        this.changes = changes;
        this.nodeId = node.nodeId();
    }

    @Override
    public String changeCluster(Caller caller, Map<String, @Nullable String> values, boolean isDryRun) {
        return changes.changeCluster(caller, values, isDryRun);
    }

    @Override
    public String changeTopic(Caller caller, String topic, Map<String, @Nullable String> values, boolean isDryRun) {
        TopicChange change = new TopicChange(topic, values);
        requireOnAllBrokers(caller, change);
        return make(caller, change, isDryRun, NONE).message();
    }

    /** A broker without the plugin would stop serving the topic. */
    private void requireOnAllBrokers(Caller caller, TopicChange change) {
        caller.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, change.topic());
        if (!change.values().containsKey(PluginTopicChanges.FORCE)) {
            cluster.with(calls -> new TopicConfigs(calls, nodeId).checkEverywhere(change));
        }
    }

    Details apply(Caller caller, TopicChange change, boolean isDryRun) {
        return make(caller, change, isDryRun, NONE).details(isDryRun);
    }

    Details undo(Caller caller, JournalEntry entry, boolean isDryRun) {
        TopicChange back = TopicChange.undoing(entry);
        caller.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, back.topic());
        String refused = "change " + entry.number() + " cannot be undone: ";
        if (entry.before().containsValue(SecretKeys.HIDDEN) || entry.after().containsValue(SecretKeys.HIDDEN)) {
            throw new IllegalArgumentException(refused + "the journal does not keep its secret values; use topic:set");
        }
        MetadataImage image = cluster.image();
        if (!back.subjects(image, back.values().keySet(), TopicChange.stored(image, back.topic())::get)
                .equals(entry.after())) {
            throw new IllegalArgumentException(refused + "topic=" + back.topic()
                    + " was changed or made again since; see topic:settings " + back.topic());
        }
        requireOnAllBrokers(caller, back);
        return make(caller, back, isDryRun, entry.number()).details(isDryRun);
    }

    private record Made(Table changes, @Nullable Long number, String message) {
        Details details(boolean isDryRun) {
            return ChangeProgress.result(
                    number == null && !isDryRun ? Preview.none() : Preview.of("", changes), number, isDryRun, message);
        }
    }

    private Made make(Caller caller, TopicChange change, boolean isDryRun, long undoes) {
        caller.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, change.topic());
        Journal journal = LateServices.require(changes.journal, "the journal is not open yet");
        MetadataImage image = cluster.image();
        List<String> keys = change.pendingKeys(image);
        Set<String> open = cluster.with(calls -> new TopicConfigs(calls, nodeId).alter(change, isDryRun));
        Function<String, @Nullable String> before = shown(TopicChange.stored(image, change.topic())::get, open);
        Function<String, @Nullable String> after = shown(change.values()::get, open);
        Table table = new Table("KEY", "BEFORE", "AFTER");
        keys.forEach(key -> table.add(key, cell(before.apply(key)), cell(after.apply(key))));
        String subject = "topic=" + change.topic();
        if (keys.isEmpty() || isDryRun) {
            return new Made(
                    table, null, subject + (keys.isEmpty() ? " has these values already" : " would be changed"));
        }
        long number = journal.addUndoable(
                        caller.user(),
                        caller.source(),
                        change.subjects(image, keys, before),
                        change.subjects(image, keys, after),
                        undoes)
                .completeOnTimeout(NONE, JOURNAL_LIMIT_S, TimeUnit.SECONDS)
                .join();
        cluster.await(now -> change.pendingKeys(now).isEmpty());
        return new Made(
                table,
                number,
                subject + " changed" + (number == NONE ? "" : "; change:undo " + number + " takes it back"));
    }

    private static Function<String, @Nullable String> shown(
            Function<String, @Nullable String> values, Set<String> open) {
        return key -> open.contains(key) || values.apply(key) == null ? values.apply(key) : SecretKeys.HIDDEN;
    }

    private static Cell cell(@Nullable String value) {
        return value == null || value.length() <= SHOWN_CHARS
                ? Cell.of(value)
                : new Cell(value.substring(0, SHOWN_CHARS) + "…", value);
    }
}
