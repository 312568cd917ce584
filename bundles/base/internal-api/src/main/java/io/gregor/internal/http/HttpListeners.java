package io.gregor.internal.http;

import java.net.URI;
import java.util.List;

/**
 * The listeners of {@code gregor.http.listeners}. A service of the http bundle, also if there is no listener. Shared:
 * any thread.
 *
 * <p>They serve every service {@code com.sun.net.httpserver.HttpHandler} that has the property {@link #PATH}:
 *
 * <ul>
 *   <li>The handler with the longest path gets the request. {@code /a} matches {@code /a} and {@code /a/b}, not
 *       {@code /ab}.
 *   <li>A handler may block, for example to stream events. The exchange is closed when it returns. It has 16 threads at
 *       most; further requests get status 503.
 *   <li>The request's body has arrived when the handler is called, and has 1 MiB at most.
 *   <li>A write throws an {@code IOException} if the client does not take it in 10 seconds.
 *   <li>The exchange is an {@code HttpsExchange} if the listener uses TLS.
 * </ul>
 */
public interface HttpListeners {
    /** The service property of a handler: its path, such as {@code /metrics}. */
    String PATH = "http.path";

    /**
     * The addresses that are bound now, such as {@code http://127.0.0.1:9404}: the host as configured, {@code 0.0.0.0}
     * for none, and the real port.
     */
    List<URI> addresses();
}
