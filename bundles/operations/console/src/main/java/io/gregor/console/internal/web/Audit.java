package io.gregor.console.internal.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.api.events.CommandEvent;
import io.gregor.api.events.LoginEvent;
import io.gregor.console.internal.access.Rights;
import io.gregor.internal.events.NodeEvents;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Commands;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes logins and changes to the audit log, and tells plugins of them, with only public arguments. Immutable. */
final class Audit {
    static final String PASSWORD = "password";
    static final String TOKEN = "token";

    private static final Logger LOGGER = LoggerFactory.getLogger("gregor.audit");
    private static final int NAME_LIMIT = 256;

    private final NodeEvents events;
    private final Supplier<NodeConfig> config;

    Audit(NodeEvents events, Supplier<NodeConfig> config) {
        this.events = events;
        this.config = config;
    }

    void login(Call call, String who, String mechanism) {
        write(call, who, "login", List.of(), Errors.NONE);
        publishLogin(call, who, mechanism, true, "");
    }

    /** Returns the refusal. It writes no line, because anybody can cause this as often as they like. */
    Refusal refusedLogin(Call call, String claimed, String mechanism, Refusal refusal) {
        publishLogin(call, claimed, mechanism, false, String.valueOf(refusal.getMessage()));
        return refusal;
    }

    private void publishLogin(Call call, String who, String mechanism, boolean isSuccess, String reason) {
        if (events.isFollowed()) {
            events.publish(new LoginEvent(
                    config.get().nodeId(),
                    now(),
                    isSuccess,
                    NodeEvents.bounded(who),
                    Commands.SOURCE,
                    call.address(),
                    mechanism,
                    false,
                    reason));
        }
    }

    /** Reads the arguments of a change. */
    interface Arguments {
        List<String> read() throws IOException;
    }

    /** Makes a change, and reports its outcome. */
    <T> T change(CommandSpec command, Call call, Rights rights, Arguments words, Function<List<String>, T> change)
            throws IOException {
        Errors outcome = Errors.INVALID_REQUEST;
        List<String> arguments = List.of();
        try {
            arguments = words.read();
            T reply = change.apply(arguments);
            outcome = Errors.NONE;
            return reply;
        } catch (Refusal refusal) {
            outcome = outcome(refusal);
            throw refusal;
        } finally {
            report(command, call, rights, arguments, outcome);
        }
    }

    static Errors outcome(Refusal refusal) {
        return refusal.status() == Refusal.FORBIDDEN ? Errors.CLUSTER_AUTHORIZATION_FAILED : Errors.INVALID_REQUEST;
    }

    /** Reports the outcome of a change. */
    void report(CommandSpec command, Call call, Rights rights, List<String> arguments, Errors outcome) {
        List<String> shown = new PublicWords(command.auditedWords(), command.httpOptions()).shown(arguments);
        String who = rights.user().who();
        write(call, who, command.name(), shown, outcome);
        if (events.isFollowed()) {
            events.publish(new CommandEvent(
                    config.get().nodeId(), now(), who, call.address(), command.name(), shown, outcome.name()));
        }
    }

    static void write(Call call, String who, String action, List<String> arguments, Errors result) {
        ObjectNode line = Call.JSON.createObjectNode();
        line.put("principal", ascii(who));
        line.put("client", call.address().getHostAddress());
        line.put("listener", Commands.SOURCE);
        line.put("api", action);
        line.putObject("errors").put(result.name(), 1);
        if (!arguments.isEmpty()) {
            ArrayNode words = line.putArray("arguments");
            arguments.forEach(word -> words.add(ascii(word)));
        }
        LOGGER.info(line.toString());
    }

    /** As precise as the times of the node's other events. */
    private static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.MILLIS);
    }

    private static String ascii(String text) {
        return text.substring(0, Math.min(NAME_LIMIT, text.length())).replaceAll("[^ -~]", "?");
    }
}
