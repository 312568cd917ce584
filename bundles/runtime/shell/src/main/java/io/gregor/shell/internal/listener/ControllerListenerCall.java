package io.gregor.shell.internal.listener;

import io.gregor.internal.dispatch.Enforcement;
import io.gregor.internal.login.KnownClient;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * What the shell asks of each node about the controllers' listener. The names of the components are the protocol between nodes, here and in
 * {@link Report}. Immutable.
 *
 * @param values the cluster defaults that change; null deletes a key
 * @param protocol the protocol of {@link Step#LOG_IN}, and null for the other steps
 * @param controllers the controllers of {@link Step#LOG_IN}
 */
record ControllerListenerCall(
        Step step,
        Map<String, @Nullable String> values,
        @Nullable SecurityProtocol protocol,
        List<Integer> controllers) {
    static final String OPERATION = "listener.controllers";

    /** What the node does before it returns its {@link Report}. */
    enum Step {
        /** Prepares the values, and undoes the preparation. */
        REHEARSE,
        /** Waits until the values are stored and applied. */
        CONFIRM,
        /** Logs in at the controllers. */
        LOG_IN
    }

    /**
     * What a node has found.
     *
     * @param principals this node's principal at each controller of {@link Step#LOG_IN}
     * @param clients the clients other than nodes that have lately used this node's controller listener
     * @param missingLines the lines that the node's file needs in order to do without the cluster defaults
     */
    record Report(
            List<String> warnings,
            List<String> losses,
            Map<Integer, String> principals,
            List<KnownClient> clients,
            Enforcement enforcement,
            List<String> missingLines) {}

    ControllerListenerCall(Step step, Map<String, @Nullable String> values) {
        this(step, values, null, List.of());
    }
}
