package io.gregor.contracts;

import io.gregor.api.cluster.ClusterAdmin;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import io.gregor.api.cluster.Topics;
import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.CommandProvider;
import io.gregor.api.shell.ShellCommand;
import io.gregor.api.shell.ShellCommand.Access;
import io.gregor.rules.TopicArgument;
import io.gregor.shared.shell.JsonNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Time;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The command {@code contract:replay}. Shared: any thread. */
@Component
public final class ReplayCommand implements CommandProvider {
    private final Contracts contracts;
    private final ClusterMetadata metadata;
    private final Topics topics;
    private final ClusterState state;
    private final ClusterAdmin cluster;

    @Activate
    public ReplayCommand(
            @Reference Contracts contracts,
            @Reference ClusterMetadata metadata,
            @Reference Topics topics,
            @Reference ClusterState state,
            @Reference ClusterAdmin cluster) {
        this.contracts = contracts;
        this.metadata = metadata;
        this.topics = topics;
        this.state = state;
        this.cluster = cluster;
    }

    @ShellCommand(
            name = "contract:replay",
            help =
                    "sends the dead letters that pass the contract now to their topic, except those that it has sent before",
            example = "contract:replay orders --dry-run",
            console = Access.LOGIN,
            arguments = {
                "TOPIC: a topic with a contract",
                "[--force]: replays into a compacted topic, where an old letter replaces the newer value of its key",
                "[--transform-again]: also sends the letters in which a changed transform on write could hash or rewrite a field twice",
                "[--dry-run]: only counts the letters that it would send"
            })
    @JsonNames("message sent duplicates violating refused foreign expired examples{partition offset reason}")
    public Map<String, Object> replay(CommandCall call) throws InterruptedException, ExecutionException {
        Replay.Plan plan = plan(call);
        String name = plan.source().name();
        boolean needsForce = !call.has("--force") && isCompacted(name);
        if (needsForce && !plan.isDryRun()) {
            throw new IllegalArgumentException("topic=" + name + " is compacted, so an old letter would replace the"
                    + " newer value of its key; add --force to replay anyway");
        }
        ReplayReport report = new ReplayReport(call.context().isEmpty());
        String prefix = ReplayPosition.prefix(plan.source(), plan.letters());
        try (ReplayLock lock = new ReplayLock(state, prefix, metadata.nodeId(), Time.SYSTEM)) {
            if (!plan.isDryRun()) {
                lock.take();
            }
            try {
                run(call, plan, lock, new ReplayPosition(state, prefix), report);
            } catch (ExecutionException | RuntimeException fault) {
                throw new IllegalArgumentException(
                        "the replay has stopped after " + report.line() + ", and the next one continues there: "
                                + reason(fault),
                        fault);
            }
        } catch (CompletionException fault) {
            throw new IllegalArgumentException("the replay cannot begin: " + reason(fault), fault);
        }
        return report.result((report.hasSent() ? "the" : "no") + " letters of "
                + plan.letters().name()
                + (plan.isDryRun() ? " would be replayed to " : " were replayed to ") + name
                + (needsForce ? ", which is compacted and needs --force" : ""));
    }

    /** A replay writes in the names of the producers, so it needs the right of those who decide on the contract. */
    private Replay.Plan plan(CommandCall call) {
        boolean isDryRun = call.has("--dry-run");
        ClusterMetadata.Topic source =
                TopicArgument.of(call, isDryRun ? AclOperation.DESCRIBE_CONFIGS : AclOperation.ALTER_CONFIGS, metadata);
        String name = source.name();
        call.require(AclOperation.READ, ResourceType.TOPIC, name);
        if (!isDryRun) {
            call.require(AclOperation.WRITE, ResourceType.TOPIC, name);
        }
        AbstractConfig settings = metadata.settings(name, ContractKeys.DEFINITION)
                .orElseThrow(() -> new IllegalArgumentException(
                        "topic=" + name + " has no contract that could judge its letters; contract:set gives it one"));
        String target = ContractKeys.deadLetterTopic(name, settings);
        call.require(AclOperation.READ, ResourceType.TOPIC, target);
        // Anybody may have written the records of a topic that was never meant for letters.
        ClusterMetadata.Topic letters = metadata.topic(target)
                .filter(found -> DeadLetterGuard.source(metadata, target).isPresent())
                .orElseThrow(() -> new IllegalArgumentException("topic=" + name + " has no dead letters: topic="
                        + target + " does not exist, or lacks the setting " + DeadLetterGuard.OF));
        Contract contract = Contract.of(settings);
        contracts.typed.compile(contract.reading());
        return new Replay.Plan(
                source,
                letters,
                contract,
                new TopicTransforms(metadata, name),
                call.has("--transform-again"),
                isDryRun);
    }

    /** The policy may be a default of the brokers, which the topic's own settings do not show. */
    private boolean isCompacted(String topic) throws InterruptedException, ExecutionException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return cluster.admin().describeConfigs(List.of(resource)).all().get().values().stream()
                .anyMatch(config -> config.get(TopicConfig.CLEANUP_POLICY_CONFIG)
                        .value()
                        .contains(TopicConfig.CLEANUP_POLICY_COMPACT));
    }

    private void run(CommandCall call, Replay.Plan plan, ReplayLock lock, ReplayPosition position, ReplayReport report)
            throws InterruptedException, ExecutionException {
        if (!plan.isDryRun()) {
            position.forgetDeleted(metadata);
        }
        Map<Integer, Long> starts = offsets(plan, OffsetSpec.earliest());
        Map<Integer, Long> ends = offsets(plan, OffsetSpec.latest());
        // The settled letters before the first open one are read too, because a copy of one of them may follow.
        starts.replaceAll((partition, start) -> {
            long open = position.firstOpen(partition, start);
            return open >= ends.getOrDefault(partition, 0L)
                    ? ends.getOrDefault(partition, 0L)
                    : Math.max(start, open - Replay.REMEMBERED);
        });
        Replay replay = new Replay(plan, contracts.typed, topics, position, report);
        LetterReader reader = new LetterReader(starts, ends, letters -> {
            requireSameTopics(plan);
            replay.take(letters);
        });
        reader.read(topics, plan.letters().name(), percent -> {
            lock.keep();
            call.progress(percent + " %: " + report.line());
        });
        lock.keep();
        Map<Integer, Long> present = offsets(plan, OffsetSpec.earliest());
        requireSameTopics(plan);
        present.forEach((partition, start) -> {
            report.add(ReplayReport.Outcome.EXPIRED, position.expired(partition, start));
            if (!plan.isDryRun()) {
                position.advance(partition, start);
            }
        });
    }

    private void requireSameTopics(Replay.Plan plan) {
        for (ClusterMetadata.Topic topic : List.of(plan.source(), plan.letters())) {
            if (!DeadLetters.idOf(metadata, topic.name()).equals(topic.id().toString())) {
                throw new IllegalArgumentException("topic=" + topic.name() + " was deleted meanwhile");
            }
        }
    }

    private Map<Integer, Long> offsets(Replay.Plan plan, OffsetSpec which)
            throws InterruptedException, ExecutionException {
        Map<Integer, Long> offsets = new HashMap<>();
        TopicOffsets.of(cluster, plan.letters(), which)
                .forEach((partition, offset) -> offsets.put(partition.partition(), offset));
        return offsets;
    }

    private static String reason(Throwable fault) {
        Throwable cause = Errors.maybeUnwrapException(Errors.maybeUnwrapException(fault));
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }
}
