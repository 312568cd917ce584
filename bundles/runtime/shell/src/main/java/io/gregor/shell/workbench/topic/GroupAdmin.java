package io.gregor.shell.workbench.topic;

import static java.util.Objects.requireNonNull;

import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Table;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.image.MetadataImage;
import org.jspecify.annotations.Nullable;

/** The members of a consumer group, and a reset of its offsets. Owned by the thread that runs the command. */
public record GroupAdmin(Admin admin, Caller caller, String group) {
    /**
     * The new offset of a partition.
     *
     * @param before null if none was committed
     * @param isOutOfRange whether the log lacks the wanted offset, so that {@code after} is its start or its end
     */
    public record Move(TopicPartition partition, @Nullable Long before, long after, long end, boolean isOutOfRange) {}

    public Table members() {
        caller.require(AclOperation.DESCRIBE, ResourceType.GROUP, group);
        Table table =
                new Table("CLIENT-ID", "HOST", "INSTANCE", "PARTITIONS", "MEMBER").ifEmpty("the group has no members");
        for (MemberDescription member : describe()) {
            table.add(
                    member.clientId(),
                    member.host().replaceFirst("^/", ""),
                    member.groupInstanceId().orElse(null),
                    Cell.list(sorted(member.assignment().topicPartitions().stream()).stream()
                            .map(String::valueOf)
                            .toList()),
                    member.consumerId());
        }
        return table;
    }

    private Collection<MemberDescription> describe() {
        return requireNonNull(
                        get(admin.describeConsumerGroups(List.of(group)).all()).get(group))
                .members();
    }

    /** Leaves out the topics that the caller may not see. */
    private List<TopicPartition> sorted(Stream<TopicPartition> partitions) {
        return partitions
                .filter(one -> caller.may(AclOperation.DESCRIBE, ResourceType.TOPIC, one.topic()))
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                .toList();
    }

    /** Plans a reset of all partitions of a topic, or else of those with a committed offset. */
    public List<Move> plan(String target, Optional<String> topic, OptionalInt only, MetadataImage image) {
        caller.require(AclOperation.READ, ResourceType.GROUP, group);
        topic.ifPresent(name -> caller.require(AclOperation.READ, ResourceType.TOPIC, name));
        Collection<MemberDescription> members = describe();
        if (!members.isEmpty()) {
            boolean hasStatic =
                    members.stream().anyMatch(member -> member.groupInstanceId().isPresent());
            throw new IllegalArgumentException("group=" + Printable.of(group) + " has members=" + members.size()
                    + "; stop its consumers first"
                    + (hasStatic ? ", and wait until the sessions of its static members have expired" : ""));
        }
        Map<TopicPartition, OffsetAndMetadata> committed =
                get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        List<TopicPartition> partitions =
                sorted(topic.map(name -> Topics.partitions(Topics.find(image, name, only)).stream())
                        .orElseGet(committed.keySet()::stream)
                        .filter(one -> one.partition() == only.orElse(one.partition())));
        if (partitions.isEmpty()) {
            throw new IllegalArgumentException("group=" + Printable.of(group) + " has no such offsets; name a --topic");
        }
        partitions.forEach(one -> caller.require(AclOperation.READ, ResourceType.TOPIC, one.topic()));
        // Kafka's admin client would ask for a missing leader again and again, until its time is up.
        partitions.forEach(one -> Topics.leader(Topics.find(image, one.topic(), OptionalInt.empty()), one.partition()));
        ToLongFunction<TopicPartition> wanted =
                target.matches("\\d{1,18}") ? one -> Long.parseLong(target) : offsets(partitions, spec(target));
        ToLongFunction<TopicPartition> first = offsets(partitions, OffsetSpec.earliest());
        ToLongFunction<TopicPartition> last = offsets(partitions, OffsetSpec.latest());
        return partitions.stream()
                .map(one -> {
                    long end = last.applyAsLong(one);
                    long offset = wanted.applyAsLong(one);
                    OffsetAndMetadata before = committed.get(one);
                    long after = offset < 0 ? end : Math.max(first.applyAsLong(one), Math.min(offset, end));
                    return new Move(
                            one, before == null ? null : before.offset(), after, end, offset >= 0 && after != offset);
                })
                .toList();
    }

    public void commit(List<Move> moves) {
        get(admin.alterConsumerGroupOffsets(
                        group,
                        moves.stream()
                                .collect(
                                        Collectors.toMap(Move::partition, move -> new OffsetAndMetadata(move.after()))))
                .all());
    }

    private static OffsetSpec spec(String target) {
        try {
            return switch (target) {
                case "earliest" -> OffsetSpec.earliest();
                case "latest" -> OffsetSpec.latest();
                default ->
                    OffsetSpec.forTimestamp(
                            Math.max(0, OffsetDateTime.parse(target).toInstant().toEpochMilli()));
            };
        } catch (DateTimeParseException noTime) {
            throw new IllegalArgumentException(
                    "to=" + Printable.of(target)
                            + " must be earliest, latest, an offset, or a time such as 2026-05-01T12:00Z",
                    noTime);
        }
    }

    private ToLongFunction<TopicPartition> offsets(List<TopicPartition> partitions, OffsetSpec spec) {
        var found = get(admin.listOffsets(partitions.stream().collect(Collectors.toMap(one -> one, one -> spec)))
                .all());
        return partition -> requireNonNull(found.get(partition)).offset();
    }

    private <T> T get(KafkaFuture<T> result) {
        try {
            return result.toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException failed) {
            throw new IllegalArgumentException(
                    Printable.of("group=" + group + ": "
                            + Errors.maybeUnwrapException(failed).getMessage() + " See group:list"),
                    failed);
        }
    }
}
