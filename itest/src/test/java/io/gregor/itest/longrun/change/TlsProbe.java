package io.gregor.itest.longrun.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.itest.cluster.Waits;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestKey;
import io.gregor.itest.security.TestStores;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;

/** Immutable. Tries a node's TLS port with a client certificate, on a new connection each time. */
record TlsProbe(int port, TestKey key) {
    /** The node's certificate, if the node responds to a request. */
    Optional<Certificate> certificate() {
        try (SSLSocket socket = connect()) {
            call(socket, new ApiVersionsRequest.Builder().build((short) 3));
            return Optional.of(socket.getSession().getPeerCertificates()[0]);
        } catch (IOException rejected) {
            return Optional.empty();
        }
    }

    /** Whether the node accepts the password with PLAIN. */
    boolean logsIn(String user, String password) {
        byte[] token = ("\0" + user + "\0" + password).getBytes(UTF_8);
        try (SSLSocket socket = connect()) {
            call(
                    socket,
                    new SaslHandshakeRequest.Builder(new SaslHandshakeRequestData().setMechanism("PLAIN")).build());
            var login = new SaslAuthenticateRequest.Builder(new SaslAuthenticateRequestData().setAuthBytes(token));
            return call(socket, login.build()).errorCounts().containsKey(Errors.NONE);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private static AbstractResponse call(SSLSocket socket, AbstractRequest request) throws IOException {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "probe", 0);
        ByteBuffer body = request.serializeWithHeader(header);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + body.remaining())
                        .putInt(body.remaining())
                        .put(body)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
    }

    private SSLSocket connect() throws IOException {
        SSLContext context =
                TestStores.presenting(key, TestCertificates.authority(), TestCertificates.otherAuthority());
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
        socket.setSoTimeout((int) Waits.LIMIT.toMillis());
        return socket;
    }
}
