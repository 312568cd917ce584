package io.gregor.itest.operator.users;

import io.gregor.itest.cluster.Waits;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestStores;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.utils.Utils;

/** A TLS connection whose greeting names a server, whichever port it goes to. */
public final class NamedConnection implements AutoCloseable {
    private final String description;
    private final RawClient client;

    public NamedConnection(InetSocketAddress address, String name) {
        description = "the connection for name=%s to port=%d".formatted(name, address.getPort());
        Socket plain = new Socket();
        try {
            plain.connect(address);
            plain.setSoTimeout(Math.toIntExact(Waits.LIMIT.toMillis()));
            client = RawClient.over((SSLSocket) TestStores.trusting(TestCertificates.authority())
                    .getSocketFactory()
                    .createSocket(plain, name, address.getPort(), true));
        } catch (IOException fault) {
            Utils.closeQuietly(plain, description);
            throw new AssertionError(description + " does not open: " + fault, fault);
        }
    }

    /** A broker describes only its own settings, which tells it from the others. */
    public void assertServedBy(int broker) {
        var own = new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(String.valueOf(broker))
                .setConfigurationKeys(List.of("node.id"));
        var request = new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData().setResources(List.of(own)));
        try {
            var result = ((DescribeConfigsResponse) client.call(request.build(), 0))
                    .data()
                    .results()
                    .get(0);
            if (result.errorCode() != Errors.NONE.code()) {
                throw new AssertionError(
                        "%s must reach broker=%d: %s".formatted(description, broker, result.errorMessage()));
            }
        } catch (IOException fault) {
            throw new AssertionError(
                    "%s gets no response from broker=%d: %s".formatted(description, broker, fault), fault);
        }
    }

    @Override
    public void close() {
        Utils.closeQuietly(client, description);
    }
}
