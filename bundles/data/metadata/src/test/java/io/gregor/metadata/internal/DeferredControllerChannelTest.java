package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.junit.jupiter.api.Test;

class DeferredControllerChannelTest {
    private final List<Object> sent = new ArrayList<>();
    private final CompletableFuture<Void> open = new CompletableFuture<>();
    private final DeferredControllerChannel channel = new DeferredControllerChannel(recording(), open);

    @Test
    void sendsInOrderOnceTheListenersAreOpen() {
        Object first = send();
        Object second = send();
        assertThat(sent).isEmpty();

        open.complete(null);
        Object third = send();

        assertThat(sent).containsExactly(first, second, third);
    }

    @Test
    void dropsQueuedRequestsAtShutdown() throws InterruptedException {
        send();

        channel.shutdown();
        open.complete(null);

        assertThat(sent).isEmpty();
    }

    private Object send() {
        var request = new ApiVersionsRequest.Builder();
        channel.sendRequest(request, null);
        return request;
    }

    private NodeToControllerChannelManager recording() {
        return (NodeToControllerChannelManager) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NodeToControllerChannelManager.class},
                (proxy, method, arguments) -> method.getName().equals("sendRequest") && sent.add(arguments[0]));
    }
}
