package io.gregor.shell.workbench.topic;

import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shared.topics.PluginTopicConfigs;
import io.gregor.shell.internal.brokers.BrokerCalls;
import io.gregor.shell.internal.brokers.Offsets;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.output.Cell;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;
import org.apache.kafka.common.requests.ShareGroupDescribeRequest;
import org.apache.kafka.common.requests.ShareGroupDescribeResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;

/** What a topic holds and who uses it. It names only what the caller may describe. Owned by the thread that runs the command. */
public final class TopicUse {
    private static final long RECENT_MS = 60_000;
    /** Marks a dead-letter topic. */
    public static final String DEAD_LETTERS_OF = "filter.contracts-dead-letters.of";

    private static final String CONTRACT_MODE = "filter.contracts.mode";
    private static final String CONTRACT_DEAD_LETTERS = "filter.contracts.dead.letter.topic";

    final Cell records;

    /** Of all replicas on the brokers' disks. */
    final Cell sizeBytes;

    /** Those that read it, or have offsets on it. */
    final List<String> groups = new ArrayList<>();

    /** Why it counts as in use. */
    final Set<String> objections = new LinkedHashSet<>();

    private final BrokerCalls calls;
    private final Caller caller;
    private final String topic;

    /** Asks the brokers. */
    TopicUse(BrokerCalls calls, Caller caller, TopicImage image) {
        this.calls = calls;
        this.caller = caller;
        topic = image.name();
        List<TopicPartition> partitions = Topics.partitions(image);
        records = Topics.records(partitions, Offsets.first(calls, partitions), Offsets.end(calls, partitions));
        sizeBytes = caller.may(AclOperation.DESCRIBE, ResourceType.CLUSTER, Resource.CLUSTER_NAME)
                ? size(image)
                : Cell.UNKNOWN;
        GroupSurvey.ask(calls, id -> true, some -> some.forEach(this::meet));
        if (Offsets.ask(calls, partitions, calls.time().milliseconds() - RECENT_MS).values().stream()
                .anyMatch(offset -> offset >= 0)) {
            objections.add("it has records of the last minute");
        }
        findDeadLetters();
        if (topic.startsWith("_")) {
            objections.add("a name that begins with _ usually belongs to a tool, such as a schema registry");
        }
        calls.notes().forEach(note -> objections.add("it may be in use, since " + note));
    }

    private Cell size(TopicImage image) {
        DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
        request.topics()
                .add(new DescribeLogDirsRequestData.DescribableLogDirTopic()
                        .setTopic(topic)
                        .setPartitions(List.copyOf(image.partitions().keySet())));
        Map<Integer, DescribeLogDirsRequest.Builder> requests = new HashMap<>();
        calls.brokers().forEach(id -> requests.put(id, new DescribeLogDirsRequest.Builder(request)));
        var sizes = calls.ask(requests, DescribeLogDirsResponse.class, BrokerCalls.READ_TIMEOUT_MS).values().stream()
                .flatMap(response -> response.data().results().stream())
                .flatMap(directory -> directory.topics().stream())
                .flatMap(found -> found.partitions().stream())
                .mapToLong(replica -> replica.partitionSize())
                .summaryStatistics();
        return sizes.getCount() == 0 ? Cell.UNKNOWN : Cell.of(sizes.getSum());
    }

    /** The owners are unknown during a rebalance and in a streams group, so there the offsets tell. */
    private void meet(Group group) {
        boolean hasOffsets = isAmong(group.committed.keySet());
        boolean hasMembers = !Set.of("Empty", "Dead").contains(group.listed.groupState());
        boolean isReading = hasMembers
                && (group.owners.isEmpty() ? hasOffsets || isSharedBy(group) : isAmong(group.owners.keySet()));
        if (isReading || hasOffsets) {
            groups.add(shown(ResourceType.GROUP, group.id()));
        }
        if (isReading) {
            objections.add("group=" + shown(ResourceType.GROUP, group.id()) + " is reading it");
        }
    }

    private boolean isAmong(Set<TopicPartition> partitions) {
        return partitions.stream().anyMatch(partition -> partition.topic().equals(topic));
    }

    private boolean isSharedBy(Group group) {
        if (!group.type().equals("share")) {
            return false;
        }
        var request = new ShareGroupDescribeRequest.Builder(
                new ShareGroupDescribeRequestData().setGroupIds(List.of(group.id())));
        return calls
                .ask(Map.of(group.coordinator, request), ShareGroupDescribeResponse.class, BrokerCalls.READ_TIMEOUT_MS)
                .values()
                .stream()
                .flatMap(response -> response.data().groups().stream())
                .filter(answer -> calls.isFine(answer.errorCode(), "members of some groups"))
                .flatMap(answer -> answer.members().stream())
                .anyMatch(member -> member.subscribedTopicNames().contains(topic));
    }

    /** Returns the topic to which a topic's contract sends bad records now. */
    static Optional<String> deadLetterTopic(MetadataImage image, String source) {
        Map<String, String> contract = PluginTopicConfigs.of(image, source);
        String named = contract.getOrDefault(CONTRACT_DEAD_LETTERS, "");
        return Optional.of(named.isEmpty() ? source + ".dead-letters" : named)
                .filter(_ -> "dead-letter".equals(contract.get(CONTRACT_MODE)));
    }

    private void findDeadLetters() {
        String source = PluginTopicConfigs.of(calls.image(), topic).getOrDefault(DEAD_LETTERS_OF, "");
        if (deadLetterTopic(calls.image(), source).equals(Optional.of(topic))) {
            objections.add("it takes the dead letters of topic=" + shown(ResourceType.TOPIC, source));
        }
        calls.image().configs().resourceData().forEach((resource, config) -> {
            if (resource.type() == ConfigResource.Type.GROUP
                    && topic.equals(config.data().get(GroupConfig.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_CONFIG))) {
                objections.add("it takes the dead letters of group=" + shown(ResourceType.GROUP, resource.name()));
            }
        });
    }

    private String shown(ResourceType type, String name) {
        return caller.may(AclOperation.DESCRIBE, type, name) ? name : SecretKeys.HIDDEN;
    }
}
