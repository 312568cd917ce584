package io.gregor.transport.internal.listener;

import io.gregor.shared.network.AddressRanges;
import io.gregor.transport.internal.connection.ProcessorRoundRobin;
import io.gregor.transport.internal.limits.ConnectionQuotas.ListenerQuota;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * The listener that an acceptor accepts for. Immutable.
 *
 * @param listener its name
 * @param protocol its security protocol
 * @param quota its connection quota
 * @param roundRobin its processors
 * @param proxies who must send a PROXY header now
 */
record AcceptTarget(
        String listener,
        SecurityProtocol protocol,
        ListenerQuota quota,
        ProcessorRoundRobin roundRobin,
        Supplier<AddressRanges> proxies) {}
