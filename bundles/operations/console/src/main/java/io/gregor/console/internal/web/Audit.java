package io.gregor.console.internal.web;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes logins and changes to the audit log, without arguments, which may hold secrets. Immutable. */
final class Audit {
    private static final Logger LOGGER = LoggerFactory.getLogger("gregor.audit");
    private static final int NAME_LIMIT = 256;

    private Audit() {}

    static void write(Call call, String who, String action, Errors result) {
        ObjectNode line = Call.JSON.createObjectNode();
        line.put(
                "principal",
                who.substring(0, Math.min(NAME_LIMIT, who.length())).replaceAll("[^ -~]", "?"));
        line.put("client", call.address().getHostAddress());
        line.put("listener", CommandCalls.SOURCE);
        line.put("api", action);
        line.putObject("errors").put(result.name(), 1);
        LOGGER.info(line.toString());
    }
}
