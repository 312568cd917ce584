package io.gregor.transport.internal.listener;

import io.gregor.transport.internal.connection.ProcessorRoundRobin;
import io.gregor.transport.internal.limits.ConnectionQuotas.ListenerQuota;
import io.gregor.transport.internal.security.ListenerSettings;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * The listener that an acceptor accepts for. Immutable.
 *
 * @param listener its name
 * @param protocol its security protocol
 * @param quota its connection quota
 * @param roundRobin its processors
 * @param settings its settings now
 */
record AcceptTarget(
        String listener,
        SecurityProtocol protocol,
        ListenerQuota quota,
        ProcessorRoundRobin roundRobin,
        Supplier<ListenerSettings> settings) {}
