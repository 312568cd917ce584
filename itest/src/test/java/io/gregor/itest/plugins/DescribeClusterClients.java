package io.gregor.itest.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/** Connections that send DescribeCluster requests. Owned by the test thread. */
final class DescribeClusterClients implements AutoCloseable {
    private static final DescribeClusterRequest REQUEST =
            new DescribeClusterRequest(new DescribeClusterRequestData(), (short) 1);

    private final List<RawClient> clients = new ArrayList<>();
    private int correlationId;

    /** Opens {@code count} connections. */
    static DescribeClusterClients connect(int port, int count) throws IOException {
        DescribeClusterClients connected = new DescribeClusterClients();
        for (int i = 0; i < count; i++) {
            connected.clients.add(RawClient.connect(port));
        }
        return connected;
    }

    /** Sends one request per connection. Returns each response's cluster id, or the name of its error. */
    List<String> clusterIds() throws IOException {
        correlationId++;
        for (RawClient client : clients) {
            client.send(REQUEST, correlationId);
        }
        List<String> clusterIds = new ArrayList<>();
        for (RawClient client : clients) {
            DescribeClusterResponseData response = ((DescribeClusterResponse)
                            client.receive(REQUEST.apiKey(), REQUEST.version(), correlationId))
                    .data();
            Errors error = Errors.forCode(response.errorCode());
            clusterIds.add(error == Errors.NONE ? response.clusterId() : error.name());
        }
        return clusterIds;
    }

    /** Asserts that every connection gets this cluster id. */
    void assertAll(String clusterId) throws IOException {
        assertThat(clusterIds()).hasSameSizeAs(clients).containsOnly(clusterId);
    }

    @Override
    public void close() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
    }
}
