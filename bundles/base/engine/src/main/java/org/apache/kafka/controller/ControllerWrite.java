package org.apache.kafka.controller;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * One write of the quorum controller, in which a caller adds records to those of Kafka's operations. All are stored in
 * one batch, or none. Reads see earlier writes, committed or not, but not this one. Owned by the controller thread.
 */
public final class ControllerWrite {
    /** The controller resigns over a larger batch. */
    private static final int MAX_RECORDS = 10_000;

    private final QuorumController controller;
    private final List<ApiMessageAndVersion> records = new ArrayList<>();

    private ControllerWrite(QuorumController controller) {
        this.controller = controller;
    }

    /**
     * Runs work on the controller thread, and completes when its records are committed.
     *
     * @param work may throw only an {@code ApiException}; the controller resigns over any other
     */
    public static <T> CompletableFuture<T> run(
            Controller controller, String name, OptionalLong deadlineNs, Function<ControllerWrite, T> work) {
        ControllerWrite write = new ControllerWrite((QuorumController) controller);
        return write.controller.appendWriteEvent(name, deadlineNs, () -> {
            T response = work.apply(write);
            if (write.records.size() > MAX_RECORDS) {
                throw new PolicyViolationException(
                        "records=" + write.records.size() + " must be <= " + MAX_RECORDS + ": split the request");
            }
            return ControllerResult.atomicOf(write.records, response);
        });
    }

    /** The records so far, which the caller may change. */
    public List<ApiMessageAndVersion> records() {
        return records;
    }

    public Optional<Uuid> topicId(String name) {
        return Optional.ofNullable(controller.replicationControl().getTopicId(name));
    }

    public Optional<PartitionRegistration> partition(Uuid topicId, int index) {
        return Optional.ofNullable(controller.replicationControl().getPartition(topicId, index));
    }

    public Optional<BrokerRegistration> broker(int id) {
        return Optional.ofNullable(controller.clusterControl().registration(id));
    }

    public Map<String, String> configs(ConfigResource resource) {
        return controller.configurationControl().getConfigs(resource);
    }

    /** As {@link Controller#createTopics}. */
    public CreateTopicsResponseData createTopics(
            ControllerRequestContext context,
            CreateTopicsRequestData request,
            Set<String> describable,
            boolean isForwarded) {
        return request.topics().isEmpty()
                ? new CreateTopicsResponseData()
                : add(controller.replicationControl().createTopics(context, request, describable, isForwarded));
    }

    /** As {@link Controller#deleteTopics}, which also keeps an empty request from the manager, because the manager throws. */
    public Map<Uuid, ApiError> deleteTopics(ControllerRequestContext context, Collection<Uuid> ids) {
        return ids.isEmpty() ? Map.of() : add(controller.replicationControl().deleteTopics(context, ids));
    }

    /** As {@link Controller#incrementalAlterConfigs}. */
    public Map<ConfigResource, ApiError> incrementalAlterConfigs(
            Map<ConfigResource, Map<String, Map.Entry<OpType, String>>> changes, boolean isForwarded) {
        return add(controller.configurationControl().incrementalAlterConfigs(changes, false, isForwarded));
    }

    /** As {@link Controller#legacyAlterConfigs}. */
    public Map<ConfigResource, ApiError> legacyAlterConfigs(
            Map<ConfigResource, Map<String, String>> changes, boolean isForwarded) {
        return add(controller.configurationControl().legacyAlterConfigs(changes, false, isForwarded));
    }

    private <T> T add(ControllerResult<T> result) {
        records.addAll(result.records());
        return result.response();
    }
}
