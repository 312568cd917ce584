package io.gregor.http.internal;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.gregor.internal.node.Readiness;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the probes, and passes any other request to the handler with the longest path. Shared: any thread. */
public final class Routes {
    static final int MAX_THREADS_OF_A_HANDLER = 16;

    private static final Logger LOGGER = LoggerFactory.getLogger(Routes.class);
    private static final String LIVE = "/livez";
    private static final String READY = "/readyz";
    private static final String CONSOLE = "/console/";

    private final Supplier<Readiness.State> readiness;
    private final List<Route> routes = new CopyOnWriteArrayList<>();

    private record Route(String path, HttpHandler handler, HandlerSlots slots) {
        boolean matches(String requested) {
            return requested.equals(path) || requested.startsWith(path.endsWith("/") ? path : path + "/");
        }
    }

    public Routes(Supplier<Readiness.State> readiness) {
        this.readiness = readiness;
    }

    /** Of handlers with the same path the newest serves, so that a plugin's next version takes over. */
    public void add(String path, HttpHandler handler) {
        routes.add(0, new Route(path, handler, new HandlerSlots(MAX_THREADS_OF_A_HANDLER)));
    }

    public void remove(String path, HttpHandler handler) {
        routes.removeIf(route -> route.path().equals(path) && route.handler().equals(handler));
    }

    /** Responds to a request whose writes {@code waits} limits. */
    void handle(HttpExchange exchange, ClientWaits waits) throws IOException {
        String path = Objects.requireNonNullElse(exchange.getRequestURI().getPath(), "");
        if (path.equals(LIVE) || path.equals(READY)) {
            probe(exchange, path);
            return;
        }
        Route route = longest(path);
        if (route == null && path.equals("/") && longest(CONSOLE) != null) {
            exchange.getResponseHeaders().set("Location", CONSOLE);
            PlainText.send(exchange, 302, "this node serves " + paths());
        } else if (route == null) {
            PlainText.send(exchange, 404, "not found; this node serves " + paths());
        } else if (route.slots().take(waits)) {
            try {
                call(route, exchange);
            } finally {
                route.slots().release();
            }
        } else {
            exchange.getResponseHeaders().set("Retry-After", "1");
            PlainText.send(exchange, 503, "too many requests at once: limit=" + MAX_THREADS_OF_A_HANDLER);
        }
    }

    private void probe(HttpExchange exchange, String path) throws IOException {
        if (!List.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            PlainText.send(exchange, 405, "use GET or HEAD");
        } else if (path.equals(LIVE)) {
            PlainText.send(exchange, 200, "alive");
        } else {
            Readiness.State state = readiness.get();
            PlainText.send(exchange, state.isReady() ? 200 : 503, state.text());
        }
    }

    private static void call(Route route, HttpExchange exchange) throws IOException {
        try {
            route.handler().handle(exchange);
        } catch (RuntimeException | LinkageError fault) {
            LOGGER.warn("HTTP handler failed: path={}", route.path(), fault);
            if (exchange.getResponseCode() != -1) {
                throw new IOException("the response is incomplete", fault);
            }
            exchange.getResponseHeaders().clear();
            PlainText.send(exchange, 500, "the handler failed; see the node's log");
        }
    }

    private @Nullable Route longest(String path) {
        Route best = null;
        for (Route route : routes) {
            if (route.matches(path)
                    && (best == null || route.path().length() > best.path().length())) {
                best = route;
            }
        }
        return best;
    }

    private String paths() {
        return Stream.concat(Stream.of(LIVE, READY), routes.stream().map(Route::path))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
