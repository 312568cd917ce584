package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import org.osgi.service.component.annotations.Component;

/** Serves one line of text to everybody who can reach the node's HTTP port. */
@Component(property = "http.path=/hello")
public final class HelloPage implements HttpHandler {
    @Override
    public void handle(HttpExchange exchange) throws IOException {
        byte[] text = "hello\n".getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.sendResponseHeaders(200, text.length);
        exchange.getResponseBody().write(text);
    }
}
