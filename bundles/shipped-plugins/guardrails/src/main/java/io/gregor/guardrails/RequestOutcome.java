package io.gregor.guardrails;

import io.gregor.api.cluster.Clients;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.rules.TopicClient;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Notes for the {@link GuardrailStatus} whether a request has passed. Only refused writes and refused versions count as
 * failures: a rule that refuses to create or delete a topic stops no application that used to work. A client
 * is remembered from its first success, so one that has never worked is not reported. Immutable.
 */
record RequestOutcome(Guardrails guardrails, Clients clients, ClusterMetadata metadata) {
    /** @param refusing the names of the rules that refuse the request, by topic; the empty topic stands for all of it */
    void add(RequestContext sender, Client client, AbstractRequest body, Map<String, String> refusing) {
        String ofAll = refusing.get("");
        if (body instanceof ProduceRequest produce) {
            for (TopicProduceData topic : produce.data().topicData()) {
                TopicClient writer = new TopicClient(topic.name(), client.principal(), client.id());
                String rule = refusing.getOrDefault(topic.name(), ofAll);
                if (rule == null ? metadata.topicNames().contains(topic.name()) : hasWorked(writer, sender)) {
                    add(writer, rule, rule == null ? 0 : records(topic));
                }
            }
        } else if (!Connection.isGreeting(body.apiKey())) {
            TopicClient sending = new TopicClient("", client.principal(), client.id());
            if (ofAll == null || guardrails.outcomes.knows(sending)) {
                add(sending, ofAll, 1);
            }
        }
    }

    private void add(TopicClient client, @Nullable String rule, int failures) {
        if (rule == null) {
            guardrails.outcomes.add(client, guardrails.version(), "", 1, 0);
        } else {
            guardrails.outcomes.add(client, guardrails.version(), rule, 0, failures);
        }
    }

    /** A filter runs before the authorizer, so a write that has passed it may still have been denied. */
    private boolean hasWorked(TopicClient writer, RequestContext sender) {
        return guardrails.outcomes.knows(writer)
                && clients.isAllowed(sender, AclOperation.WRITE, ResourceType.TOPIC, writer.topic());
    }

    private static int records(TopicProduceData topic) {
        return Math.max(
                1,
                topic.partitionData().stream().mapToInt(RequestOutcome::records).sum());
    }

    private static int records(PartitionProduceData partition) {
        try {
            RecordBatch batch = partition.records() instanceof MemoryRecords bytes ? bytes.firstBatch() : null;
            Integer count = batch == null ? null : batch.countOrNull();
            return count == null ? 1 : count;
        } catch (RuntimeException damaged) {
            return 1;
        }
    }
}
