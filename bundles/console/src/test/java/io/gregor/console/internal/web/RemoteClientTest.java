package io.gregor.console.internal.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A browser on another machine, without TLS. */
class RemoteClientTest {
    private final Routes routes =
            new Routes(new Backend(null, null, null, null, null), () -> new Guards(Set.of("node"), false));

    @Test
    void canNeitherLogInNorUseASession() throws IOException {
        assertThat(respond("POST", "/api/session")).startsWith("403").contains("without TLS");
        assertThat(respond("GET", "/api/node/show")).startsWith("403").contains("without TLS");
    }

    private String respond(String method, String path) throws IOException {
        Remote exchange = new Remote(method, path);
        routes.handle(exchange);
        return exchange.status + " " + exchange.body.toString(StandardCharsets.UTF_8);
    }

    /** An exchange in memory. */
    private static final class Remote extends HttpExchange {
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private final String method;
        private final String path;
        private int status;

        Remote(String method, String path) {
            this.method = method;
            this.path = path;
        }

        @Override
        public Headers getRequestHeaders() {
            Headers headers = new Headers();
            headers.set("Host", "node");
            return headers;
        }

        @Override
        public Headers getResponseHeaders() {
            return new Headers();
        }

        @Override
        public URI getRequestURI() {
            return URI.create(path);
        }

        @Override
        public String getRequestMethod() {
            return method;
        }

        @Override
        public InetSocketAddress getRemoteAddress() {
            return new InetSocketAddress("192.0.2.1", 40_000);
        }

        @Override
        public OutputStream getResponseBody() {
            return body;
        }

        @Override
        public void sendResponseHeaders(int code, long length) {
            status = code;
        }

        @Override
        public int getResponseCode() {
            return status;
        }

        @Override
        public InputStream getRequestBody() {
            return InputStream.nullInputStream();
        }

        @Override
        public HttpContext getHttpContext() {
            return null;
        }

        @Override
        public InetSocketAddress getLocalAddress() {
            return null;
        }

        @Override
        public String getProtocol() {
            return "HTTP/1.1";
        }

        @Override
        public Object getAttribute(String name) {
            return null;
        }

        @Override
        public HttpPrincipal getPrincipal() {
            return null;
        }

        @Override
        public void setAttribute(String name, Object value) {}

        @Override
        public void setStreams(InputStream in, OutputStream out) {}

        @Override
        public void close() {}
    }
}
