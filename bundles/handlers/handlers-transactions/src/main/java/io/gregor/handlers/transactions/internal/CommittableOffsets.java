package io.gregor.handlers.transactions.internal;

import io.gregor.internal.dispatch.Authorization;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.metadata.MetadataCache;

/**
 * The offsets of a request that the coordinator may commit, and a response builder with errors for the rest. Immutable.
 *
 * @param topics the topics with their existing partitions; each has both name and id
 */
public record CommittableOffsets(List<TxnOffsetCommitRequestTopic> topics, TxnOffsetCommitResponse.Builder builder) {
    /** Resolves the topic ids of a request to names. The name of an unknown topic stays empty. */
    public static List<TxnOffsetCommitRequestTopic> named(
            TxnOffsetCommitRequestData data, short apiVersion, MetadataCache cache) {
        if (TxnOffsetCommitResponse.useTopicIds(apiVersion)) {
            data.topics().forEach(topic -> cache.getTopicName(topic.topicId()).ifPresent(topic::setName));
        }
        return data.topics();
    }

    /** Splits the offsets of a request into committable and refused ones. Call {@link #named} first. */
    public static CommittableOffsets of(
            TxnOffsetCommitRequestData data, short apiVersion, MetadataCache cache, Predicate<String> isReadable) {
        boolean withIds = TxnOffsetCommitResponse.useTopicIds(apiVersion);
        CommittableOffsets offsets =
                new CommittableOffsets(new ArrayList<>(), TxnOffsetCommitResponse.newBuilder(withIds));
        for (TxnOffsetCommitRequestTopic topic : data.topics()) {
            if (withIds && topic.name().isEmpty()) {
                offsets.refuse(topic, Errors.UNKNOWN_TOPIC_ID);
            } else if (!isReadable.test(topic.name())) {
                offsets.refuse(topic, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else {
                offsets.add(topic.name(), withIds ? topic.topicId() : cache.getTopicId(topic.name()), topic, cache);
            }
        }
        return offsets;
    }

    private void add(String name, Uuid id, TxnOffsetCommitRequestTopic topic, MetadataCache cache) {
        TxnOffsetCommitRequestTopic known =
                new TxnOffsetCommitRequestTopic().setName(name).setTopicId(id);
        for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
            if (cache.getLeaderAndIsr(name, partition.partitionIndex()).isPresent()) {
                known.partitions().add(partition);
            } else {
                builder.addPartition(id, name, partition.partitionIndex(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }
        if (!known.partitions().isEmpty()) {
            topics.add(known);
        }
    }

    private void refuse(TxnOffsetCommitRequestTopic topic, Errors error) {
        builder.addPartitions(
                topic.topicId(),
                topic.name(),
                topic.partitions(),
                TxnOffsetCommitRequestPartition::partitionIndex,
                error);
    }

    /** Why offsets may not be committed in a transaction, or NONE. The right to its id covers its producer id. */
    public static Errors refusal(Authorization rights, RequestContext who, String transactionalId, String groupId) {
        if (!rights.isAllowed(who, AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId)) {
            return Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        return rights.isAllowed(who, AclOperation.READ, ResourceType.GROUP, groupId)
                ? Errors.NONE
                : Errors.GROUP_AUTHORIZATION_FAILED;
    }
}
