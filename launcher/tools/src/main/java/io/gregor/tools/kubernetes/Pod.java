package io.gregor.tools.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;

/** A node's pod at one moment; its object is a missing node if there is none. Immutable. */
record Pod(String name, JsonNode object) {
    String uid() {
        return object.at("/metadata/uid").asText();
    }

    /** Of the StatefulSet's template. */
    String revision() {
        return object.at("/metadata/labels/controller-revision-hash").asText();
    }

    boolean isRunning() {
        return container().at("/state/running").isObject();
    }

    int restarts() {
        return container().path("restartCount").asInt();
    }

    /** The last line of a container that has failed. */
    String lastWords() {
        return LastLine.of(container().at("/lastState/terminated/message").asText(), "");
    }

    /** Why it is not ready; empty if it is. */
    String unready() {
        if (object.isMissingNode() || object.path("metadata").has("deletionTimestamp")) {
            return "pod=" + name + " is being replaced";
        }
        return entry("conditions", "type", "Ready").path("status").asText().equals("True")
                ? ""
                : "pod=" + name + " is not ready: "
                        + container()
                                .at("/state/waiting/reason")
                                .asText(object.at("/status/phase").asText());
    }

    private JsonNode container() {
        return entry("containerStatuses", "name", "gregor");
    }

    private JsonNode entry(String list, String key, String value) {
        for (JsonNode one : object.path("status").path(list)) {
            if (one.path(key).asText().equals(value)) {
                return one;
            }
        }
        return ApiServer.JSON.missingNode();
    }
}
