package io.gregor.security.sasl.internal;

import io.gregor.api.security.SecuredConnection;
import io.gregor.testing.Fake;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.network.ChannelMetadataRegistry;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.jspecify.annotations.Nullable;

/** A connection whose handshake tasks the test runs. Owned by the test thread. */
final class FakeConnection implements SecuredConnection {
    /** As behind a proxy, it is not the peer of the socket. */
    static final InetAddress CLIENT = new InetSocketAddress("192.0.2.7", 0).getAddress();

    private @Nullable ClientInformation software;
    private @Nullable Runnable task;
    private boolean hasVersionsHandler = true;

    @Override
    public String id() {
        return "connection";
    }

    @Override
    public InetAddress clientAddress() {
        return CLIENT;
    }

    @Override
    public SelectionKey key() {
        throw Fake.unexpected("key");
    }

    @Override
    public ChannelMetadataRegistry facts() {
        return Fake.of(ChannelMetadataRegistry.class, (proxy, method, arguments) -> {
            if (!method.getName().equals("registerClientInformation")) {
                throw Fake.unexpected(method.getName());
            }
            software = (ClientInformation) arguments[0];
            return null;
        });
    }

    /** The client software from the ApiVersions request. */
    @Nullable
    ClientInformation software() {
        return software;
    }

    @Override
    public ApiVersionsResponse apiVersions(short version) {
        if (!hasVersionsHandler) {
            throw new IllegalStateException("no ApiVersions handler");
        }
        return new ApiVersionsResponse(new ApiVersionsResponseData());
    }

    @Override
    public void aside(Runnable asked) {
        task = asked;
    }

    void removeVersionsHandler() {
        hasVersionsHandler = false;
    }

    /** Runs the submitted task; false if there is none. */
    boolean runTask() {
        Runnable asked = task;
        task = null;
        if (asked != null) {
            asked.run();
        }
        return asked != null;
    }
}
