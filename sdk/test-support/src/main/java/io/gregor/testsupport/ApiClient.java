package io.gregor.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;

/**
 * A blocking client that sends one request at a time over one connection. Use it for new API keys, which Kafka's
 * clients do not know, and for hand-built Kafka requests. Owned by the thread that uses it.
 */
public final class ApiClient implements AutoCloseable {
    private static final String CLIENT_ID = "api-client";

    /** New API keys use the flexible request and response headers. */
    private static final short REQUEST_HEADER = 2;

    private static final short RESPONSE_HEADER = 1;

    private final RawClient client;
    private int correlationId;

    private ApiClient(RawClient client) {
        this.client = client;
    }

    /**
     * Connects to a port on the loopback address.
     *
     * @param limit the timeout for connecting and for each response, at least one millisecond
     * @throws UncheckedIOException if the connection fails
     */
    public static ApiClient connect(int port, Duration limit) {
        try {
            InetSocketAddress node = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            return new ApiClient(RawClient.connect(new Socket(), node, limit, limit));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /**
     * Sends a request with a new API key and waits for the response.
     *
     * @param apiKey 10000 to 32767
     * @param body the bytes after the header, from position to limit
     * @return the body of the response
     * @throws UncheckedIOException on a timeout, or if the node closes the connection, as it does for an error
     */
    public ByteBuffer call(int apiKey, int apiVersion, ByteBuffer body) {
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey((short) apiKey)
                .setRequestApiVersion((short) apiVersion)
                .setClientId(CLIENT_ID)
                .setCorrelationId(++correlationId);
        try {
            ByteBuffer headerBytes =
                    MessageUtil.toByteBufferAccessor(header, REQUEST_HEADER).buffer();
            client.sendBytes(RawClient.frame(headerBytes, body).array());
            ByteBuffer response = client.readFrame();
            int receivedId = new ResponseHeaderData(new ByteBufferAccessor(response), RESPONSE_HEADER).correlationId();
            if (receivedId != correlationId) {
                throw new IOException("response to another request: correlationId=" + receivedId);
            }
            return response.slice();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /**
     * Sends a request of one of Kafka's own APIs and waits for the response.
     *
     * @throws UncheckedIOException on a timeout, or if the node closes the connection
     */
    public AbstractResponse call(AbstractRequest request) {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), CLIENT_ID, ++correlationId);
        try {
            client.send(header, request);
            return AbstractResponse.parseResponse(client.readFrame(), header);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /**
     * Like {@link #call(int, int, ByteBuffer)}, for a handler with {@code @ServesApi(api_errors = true)}.
     *
     * @return the handler's bytes, without the error code and the message
     * @throws org.apache.kafka.common.errors.ApiException Kafka's exception for the error code, with the message
     */
    public ByteBuffer callChecked(int apiKey, int apiVersion, ByteBuffer body) {
        return checked(call(apiKey, apiVersion, body));
    }

    static ByteBuffer checked(ByteBuffer response) {
        ByteBufferAccessor fields = new ByteBufferAccessor(response);
        Errors error = Errors.forCode(fields.readShort());
        int length = fields.readUnsignedVarint() - 1;
        String message = length < 0 ? null : fields.readString(length);
        if (error != Errors.NONE) {
            throw error.exception(message);
        }
        return response.slice();
    }

    /** Logs in with SASL/PLAIN, and closes the connection if that fails. */
    ApiClient login(String user, String password) {
        try {
            call(new SaslHandshakeRequest.Builder(new SaslHandshakeRequestData().setMechanism("PLAIN")).build());
            var token = new SaslAuthenticateRequestData().setAuthBytes(("\0" + user + "\0" + password).getBytes(UTF_8));
            call(new SaslAuthenticateRequest.Builder(token).build())
                    .errorCounts()
                    .keySet()
                    .forEach(Errors::maybeThrow);
            return this;
        } catch (RuntimeException fault) {
            close();
            throw fault;
        }
    }

    /** The versions of an API key according to ApiVersions; empty if the node does not serve the key. */
    public Optional<ApiVersion> versions(int apiKey) {
        short version = ApiKeys.API_VERSIONS.latestVersion();
        ApiVersionsResponse served = (ApiVersionsResponse) call(new ApiVersionsRequest.Builder().build(version));
        return Optional.ofNullable(served.data().apiKeys().find((short) apiKey));
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
