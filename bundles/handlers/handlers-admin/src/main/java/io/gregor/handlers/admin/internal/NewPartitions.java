package io.gregor.handlers.admin.internal;

import io.gregor.internal.dispatch.Authorization;
import io.gregor.shared.room.LogRoom;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.BrokerRegistration;

/**
 * Estimates how many of a request's partitions the controller would place on this broker. Topics that it would refuse
 * as existing, unknown, too large or not authorized are left out, so that the client gets that error. Owned by one
 * handler thread.
 */
public final class NewPartitions {
    /** The controller refuses more in one request. */
    private static final int MAX_PER_REQUEST = 10_000;

    private final int brokerId;
    private final MetadataImage image;
    private final Authorization authorization;
    private final RequestContext client;
    private final List<Integer> usableBrokers;
    private long total;
    private double here;

    public NewPartitions(int brokerId, MetadataImage image, Authorization authorization, RequestContext client) {
        this.brokerId = brokerId;
        this.image = image;
        this.authorization = authorization;
        this.client = client;
        this.usableBrokers = image.cluster().brokers().values().stream()
                .filter(BrokerRegistration::hasUncordonedDirs)
                .map(BrokerRegistration::id)
                .toList();
    }

    /** Adds new topics. Only the controller knows the default counts, so they are taken as 1. */
    public NewPartitions of(CreateTopicsRequestData request) {
        boolean mayCreateAll = isAllowed(AclOperation.CREATE, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
        for (var topic : request.topics()) {
            if (image.topics().getTopic(topic.name()) != null
                    || !(mayCreateAll || isAllowed(AclOperation.CREATE, ResourceType.TOPIC, topic.name()))) {
                continue;
            }
            if (topic.assignments().isEmpty()) {
                spread(Math.max(1, topic.numPartitions()), Math.max(1, topic.replicationFactor()));
            } else {
                assign(topic.assignments().stream().map(one -> one.brokerIds()));
            }
        }
        return this;
    }

    /** Adds partitions of existing topics. */
    public NewPartitions of(CreatePartitionsRequestData request) {
        for (var topic : request.topics()) {
            TopicImage present = image.topics().getTopic(topic.name());
            if (present == null
                    || present.partitions().isEmpty()
                    || topic.count() <= present.partitions().size()
                    || !isAllowed(AclOperation.ALTER, ResourceType.TOPIC, topic.name())) {
                continue;
            }
            if (topic.assignments() == null) {
                spread(
                        topic.count() - present.partitions().size(),
                        present.partitions().values().iterator().next().replicas.length);
            } else {
                assign(topic.assignments().stream().map(one -> one.brokerIds()));
            }
        }
        return this;
    }

    private boolean isAllowed(AclOperation operation, ResourceType type, String name) {
        return authorization.isAllowed(client, operation, type, name, false, false);
    }

    private void spread(int partitions, int replicationFactor) {
        total += partitions;
        if (usableBrokers.contains(brokerId) && replicationFactor <= usableBrokers.size()) {
            here += (double) partitions * replicationFactor / usableBrokers.size();
        }
    }

    private void assign(Stream<List<Integer>> partitions) {
        partitions.forEach(replicas -> {
            total++;
            here += replicas.contains(brokerId) ? 1 : 0;
        });
    }

    /** Throws PolicyViolationException if this broker's share does not fit. */
    public void requireRoom(Supplier<LogRoom> measure) {
        long share = (long) here;
        if (share == 0 || total > MAX_PER_REQUEST) {
            return;
        }
        LogRoom room = measure.get();
        if (share > room.logs()) {
            throw new PolicyViolationException("broker=" + brokerId + " would get partitions=" + share
                    + ", but has room for " + room.logs() + "; " + room.shortage());
        }
    }
}
