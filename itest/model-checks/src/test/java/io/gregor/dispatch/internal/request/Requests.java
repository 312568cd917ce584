package io.gregor.dispatch.internal.request;

import io.gregor.testing.Fake;
import java.net.InetAddress;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Creates requests without a connection. Immutable. */
public final class Requests {
    private static final RequestContext HEARTBEAT = new RequestContext(
            new RequestHeader(ApiKeys.HEARTBEAT, (short) 4, "client", 1),
            "client",
            InetAddress.getLoopbackAddress(),
            KafkaPrincipal.ANONYMOUS,
            new ListenerName("L"),
            SecurityProtocol.PLAINTEXT,
            ClientInformation.EMPTY,
            false);

    private Requests() {}

    /** A Heartbeat request that runs {@code onCallback} instead of queueing a callback. */
    public static DispatchedRequest heartbeat(Runnable onCallback) {
        Dispatcher dispatcher = Fake.of(Dispatcher.class, (proxy, method, arguments) -> {
            if (!method.getName().equals("later")) {
                throw Fake.unexpected(method.getName());
            }
            onCallback.run();
            return null;
        });
        return new DispatchedRequest(
                dispatcher, null, new ParsedFrame(HEARTBEAT, null, 0, 0), new RequestTimes(0), false);
    }
}
