package io.gregor.shell.internal.brokers;

import io.gregor.shared.text.Printable;
import io.gregor.shared.topics.PluginTopicChanges;
import io.gregor.shell.internal.output.StatusException;
import io.gregor.shell.internal.output.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one command to the brokers, with this broker's inter-broker login. Owned by the thread that runs the
 * command.
 */
public final class BrokerCalls implements AutoCloseable {
    /** How long a broker may take for a request that only reads. */
    public static final int READ_TIMEOUT_MS = 5_000;

    /** How long the controller may take for a change. */
    public static final int CHANGE_TIMEOUT_MS = 30_000;

    private static final long POLL_MS = 50;
    private static final int ATTEMPTS = 40;
    private static final Set<Errors> OF_NEW_LEADER = Set.of(
            Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.UNKNOWN_TOPIC_OR_PARTITION,
            Errors.UNKNOWN_TOPIC_ID,
            Errors.OFFSET_NOT_AVAILABLE);

    private final KafkaClient client;
    private final String listener;
    private final MetadataImage image;
    private final Time time;
    private final Map<Integer, String> failures = new TreeMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /** Takes over a client. The image decides where requests go. */
    public BrokerCalls(KafkaClient client, String listener, MetadataImage image, Time time) {
        this.client = client;
        this.listener = listener;
        this.image = image;
        this.time = time;
    }

    public MetadataImage image() {
        return image;
    }

    public Time time() {
        return time;
    }

    /** The brokers that are not fenced. */
    public List<Integer> brokers() {
        return image.cluster().brokers().values().stream()
                .filter(broker -> !broker.fenced())
                .map(BrokerRegistration::id)
                .sorted()
                .toList();
    }

    /** Asks brokers at the same time. One that fails is missing from the result, is noted, and is not asked again. */
    public <R extends AbstractResponse> Map<Integer, R> ask(
            Map<Integer, ? extends AbstractRequest.Builder<?>> requests, Class<R> type, int timeoutMs) {
        Map<Integer, R> responses = new TreeMap<>();
        Map<Integer, AbstractRequest.Builder<?>> unsent = new HashMap<>(requests);
        Set<Integer> open = new HashSet<>(requests.keySet());
        long deadlineMs = time.hiResClockMs() + timeoutMs;
        while (time.hiResClockMs() < deadlineMs && !Thread.currentThread().isInterrupted()) {
            unsent.entrySet()
                    .removeIf(next -> failures.containsKey(next.getKey()) || send(next.getKey(), next.getValue()));
            open.removeIf(id -> failures.containsKey(id) || responses.containsKey(id));
            if (open.isEmpty()) {
                break;
            }
            for (ClientResponse response : client.poll(POLL_MS, time.milliseconds())) {
                int id = Integer.parseInt(response.destination());
                if (!response.hasResponse()) {
                    failures.putIfAbsent(
                            id, response.wasDisconnected() ? "the connection was lost" : "no common API version");
                } else if (!failures.containsKey(id)) {
                    responses.put(id, type.cast(response.responseBody()));
                }
            }
        }
        open.removeAll(responses.keySet());
        open.forEach(id -> failures.putIfAbsent(id, "no response within " + timeoutMs + " ms"));
        return responses;
    }

    /** Returns false while the connection is not ready. */
    private boolean send(int id, AbstractRequest.Builder<?> request) {
        Node node = Optional.ofNullable(image.cluster().broker(id))
                .flatMap(broker -> broker.node(listener))
                .orElse(null);
        if (node == null) {
            failures.put(id, "it has no listener " + listener);
        } else if (client.connectionFailed(node)) {
            String what = client.authenticationException(node) == null ? "connect" : "authenticate";
            failures.put(id, "cannot " + what + " to " + Utils.formatAddress(node.host(), node.port()));
        } else if (client.ready(node, time.milliseconds())) {
            long nowMs = time.milliseconds();
            client.send(client.newClientRequest(node.idString(), request, nowMs, true), nowMs);
        } else {
            return false;
        }
        return true;
    }

    /**
     * Asks one broker. Repeats the request for a moment if the broker does not know yet that it leads the partition.
     *
     * @throws IllegalArgumentException if it does not respond
     */
    public <R extends AbstractResponse> R call(
            int id, AbstractRequest.Builder<?> request, Class<R> type, int timeoutMs) {
        for (int attempt = 1; ; attempt++) {
            R response = ask(Map.of(id, request), type, timeoutMs).get(id);
            if (response == null) {
                throw new IllegalArgumentException(
                        "no answer from broker=" + id + ": " + failures.get(id) + "; node:list shows its state");
            }
            if (attempt == ATTEMPTS
                    || Collections.disjoint(response.errorCounts().keySet(), OF_NEW_LEADER)) {
                return response;
            }
            time.sleep(POLL_MS);
        }
    }

    /**
     * Sends a change once, through a broker that forwards it to the controller.
     *
     * @param list the command that shows whether a change without an answer was made
     */
    public <R extends AbstractResponse> R change(
            int id, AbstractRequest.Builder<?> request, Class<R> type, String list) {
        R response = ask(Map.of(id, request), type, CHANGE_TIMEOUT_MS).get(id);
        if (response == null
                || (response.errorCounts().containsKey(Errors.REQUEST_TIMED_OUT)
                        && !response.data().toString().contains(PluginTopicChanges.NOT_STORED))) {
            throw new StatusException(
                    StatusException.Kind.UNKNOWN_OUTCOME,
                    "not known whether the change is made: broker="
                            + id + ": " + failures.getOrDefault(id, "the controller has not answered") + "; see " + list
                            + " and node:list");
        }
        return response;
    }

    /** As {@link #change(int, AbstractRequest.Builder, Class, String)}, for a request that may only validate. */
    public <R extends AbstractResponse> R change(
            int id, AbstractRequest.Builder<?> request, Class<R> type, String list, boolean isDryRun) {
        return isDryRun ? call(id, request, type, CHANGE_TIMEOUT_MS) : change(id, request, type, list);
    }

    /** Returns whether this is no error, and else notes what is missing. */
    public boolean isFine(short errorCode, String missing) {
        if (errorCode != Errors.NONE.code()) {
            note(missing + " are missing: " + reason(errorCode, null));
        }
        return errorCode == Errors.NONE.code();
    }

    public void note(String line) {
        notes.add(Printable.of(line));
    }

    /** Throws if this is an error. */
    public static void require(short errorCode, @Nullable String message, String failed) {
        if (errorCode != Errors.NONE.code()) {
            throw new IllegalArgumentException(Printable.of(failed + ": " + reason(errorCode, message)));
        }
    }

    private static String reason(short errorCode, @Nullable String message) {
        Errors error = Errors.forCode(errorCode);
        if (error.exception() instanceof AuthorizationException) {
            return error
                    + "; the shell acts as this broker's inter-broker principal, give it an ACL or add it to super.users";
        }
        return message == null || message.isEmpty() ? error.message() : message;
    }

    /** Adds to a table what is missing from it. */
    public Table withNotes(Table table) {
        return table.withNotesBelow(notes());
    }

    public List<String> notes() {
        List<String> lines = new ArrayList<>(notes);
        failures.forEach((id, reason) -> lines.add("values from broker " + id + " are missing: " + reason));
        return lines;
    }

    @Override
    public void close() {
        Utils.closeQuietly(client, "client of the shell");
    }
}
