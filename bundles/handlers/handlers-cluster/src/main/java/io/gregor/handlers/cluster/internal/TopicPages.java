package io.gregor.handlers.cluster.internal;

import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.shared.topics.StateTopics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.metadata.MetadataCache;
import org.jspecify.annotations.Nullable;

/** Builds the pages of DescribeTopicPartitions: topics sorted by name, starting at the request's cursor. Immutable. */
public final class TopicPages {
    private final ServedMetadata metadata;
    private final Authorization authorization;
    private final IntSupplier maxPartitions;

    /** Pages of at most {@code maxPartitions} partitions ({@code max.request.partition.size.limit}). */
    public TopicPages(ServedMetadata metadata, Authorization authorization, IntSupplier maxPartitions) {
        this.metadata = metadata;
        this.authorization = authorization;
        this.maxPartitions = maxPartitions;
    }

    /**
     * Returns the requested page.
     *
     * @throws InvalidRequestException if the cursor has a topic that was not requested, or a negative partition
     */
    public DescribeTopicPartitionsResponseData page(DescribeTopicPartitionsRequestData body, RequestContext context) {
        MetadataCache cache = metadata.cache();
        Cursor cursor = body.cursor();
        boolean isAll = body.topics().isEmpty();
        Collection<String> names = isAll
                ? cache.getAllTopics()
                : body.topics().stream().map(TopicRequest::name).toList();
        Set<String> fromCursor = new HashSet<>(names);
        if (cursor != null) {
            fromCursor.removeIf(name -> name.compareTo(cursor.topicName()) < 0);
            check(cursor, isAll, fromCursor);
        }
        if (isAll) {
            authorization.noteListing(context, ResourceType.TOPIC);
        }
        List<DescribeTopicPartitionsResponseTopic> refused = new ArrayList<>();
        TreeSet<String> described = new TreeSet<>();
        for (String name : fromCursor) {
            if (authorization.isAllowed(context, AclOperation.DESCRIBE, ResourceType.TOPIC, name, true, !isAll)) {
                described.add(name);
            } else if (!isAll) {
                // Do not reveal whether the topic exists.
                refused.add(new DescribeTopicPartitionsResponseTopic()
                        .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                        .setName(name)
                        .setTopicId(Uuid.ZERO_UUID));
            }
        }
        DescribeTopicPartitionsResponseData page = cache.describeTopicResponse(
                described.iterator(),
                context.listenerName,
                name -> firstPartition(name, cursor),
                Math.max(Math.min(maxPartitions.getAsInt(), body.responsePartitionLimit()), 1),
                isAll);
        page.topics()
                .forEach(topic -> topic.setIsInternal(topic.isInternal() || StateTopics.isState(topic.name()))
                        .setTopicAuthorizedOperations(
                                authorization.allowedOperations(context, ResourceType.TOPIC, topic.name())));
        page.topics().addAll(refused);
        return page;
    }

    private static void check(Cursor cursor, boolean isAll, Set<String> names) {
        if (!isAll && !names.contains(cursor.topicName())) {
            throw new InvalidRequestException(
                    "DescribeTopicPartitionsRequest topic list should contain the cursor topic: " + cursor.topicName());
        }
        if (cursor.partitionIndex() < 0) {
            throw new InvalidRequestException(
                    "DescribeTopicPartitionsRequest cursor partition must be valid: " + cursor);
        }
    }

    private static int firstPartition(String name, @Nullable Cursor cursor) {
        return cursor != null && name.equals(cursor.topicName()) ? cursor.partitionIndex() : 0;
    }
}
