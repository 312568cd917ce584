package io.gregor.console.internal.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** Takes out of a table what Kafka's APIs would not tell a user. Owned by the thread of the request. */
public record VisibleRows(Rights rights) {
    /** Returns the rows whose {@code topic} and {@code group}, where they have one, the user may describe. */
    public ArrayNode of(ArrayNode rows) {
        ArrayNode visible = rows.arrayNode();
        for (JsonNode one : rows) {
            if (one instanceof ObjectNode row
                    && may(AclOperation.DESCRIBE, ResourceType.TOPIC, row.path("topic"))
                    && may(AclOperation.DESCRIBE, ResourceType.GROUP, row.path("group"))) {
                hideCells(row);
                visible.add(row);
            }
        }
        return visible;
    }

    /** The lag of a group is the sum over its topics, so it goes with any of them. */
    private void hideCells(ObjectNode row) {
        if (row.has("config") && !may(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, row.path("topic"))) {
            row.putNull("config");
        }
        if (row.get("topics") instanceof ArrayNode topics) {
            int all = topics.size();
            topics.removeIf(topic -> !may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
            if (topics.size() < all) {
                row.putNull("lag");
            }
        }
    }

    private boolean may(AclOperation operation, ResourceType type, JsonNode name) {
        return name.isMissingNode() || rights.may(operation, type, name.asText());
    }
}
