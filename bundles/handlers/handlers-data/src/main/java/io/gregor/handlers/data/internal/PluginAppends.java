package io.gregor.handlers.data.internal;

import io.gregor.api.Request;
import io.gregor.api.cluster.Topics;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import io.gregor.shared.produce.AppendTerms;
import io.gregor.shared.produce.TermsField;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.jspecify.annotations.Nullable;

/** Honours the {@link AppendTerms} with which another broker, or this one, appends for a plugin. Immutable. */
public final class PluginAppends {
    private PluginAppends() {}

    /** Whether a Produce request has terms. */
    public static boolean hasTerms(Request request) {
        return Topics.CLIENT_ID.equals(request.context().clientId())
                && TermsField.isIn(request.body(ProduceRequest.class).data());
    }

    /**
     * Returns the terms of a Produce request, or null. Call it before reading the partitions.
     *
     * @throws ApiException if the sender may set no terms, or they are damaged
     */
    public static @Nullable AppendTerms accept(Request request, Authorization authorization) {
        if (!hasTerms(request)) {
            return null;
        }
        if (!authorization.isAllowed(
                request.context(), AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME)) {
            throw new ClusterAuthorizationException("an append for a plugin needs CLUSTER_ACTION on the cluster");
        }
        return TermsField.accept(request.body(ProduceRequest.class).data());
    }

    /** Replaces the records by ones that carry their condition or refusal, and returns the filters that they must pass. */
    public static @Nullable RecordFilters apply(
            AppendTerms terms, RequestContext sender, @Nullable RecordFilters filters, List<PartitionRecords> records) {
        if (terms instanceof AppendTerms.IfKeyUnchanged condition) {
            records.replaceAll(one -> one.ifKeyUnchangedSince(condition.sinceOffset()));
            return filters;
        }
        if (terms instanceof AppendTerms.AsClient client) {
            if (filters != null) {
                return filters.writtenBy(client.context(sender), client.firstFilter());
            }
            if (!client.firstFilter().isEmpty()) {
                records.replaceAll(one -> refused(
                        one,
                        new NotEnoughReplicasException("the leader has no record filter " + client.firstFilter())));
            }
        } else if (filters != null) {
            records.replaceAll(one -> filters.coversAnyClient(one.partition().topic())
                    ? refused(one, new PolicyViolationException("a record filter must know the client"))
                    : one);
        }
        return null;
    }

    private static PartitionRecords refused(PartitionRecords one, ApiException reason) {
        return one.filtered(one.records(), new RecordValidationException(reason, List.of()));
    }
}
