package io.gregor.console;

import io.gregor.console.internal.access.Sessions;
import io.gregor.console.internal.web.Routes;
import io.gregor.internal.http.HttpListeners;
import io.gregor.shared.keys.GregorConfigs;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.felix.service.command.Descriptor;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The command that lets the node's own user into the console. Immutable. */
@Component(
        service = ConsoleCommands.class,
        immediate = true,
        property = {"osgi.command.scope=console", "osgi.command.function=open", "osgi.command.example=console:open"})
public final class ConsoleCommands {
    private static final Map<String, String> LOOPBACK_OF_WILDCARD =
            Map.of("0.0.0.0", "127.0.0.1", "[::]", "[::1]", "[0:0:0:0:0:0:0:0]", "[::1]");
    private static final List<String> LOOPBACK = List.of("127.0.0.1", "localhost", "[::1]");

    private final HttpListeners listeners;
    private final Sessions sessions;

    /** Called by Declarative Services. */
    @Activate
    public ConsoleCommands(@Reference HttpListeners listeners, @Reference ConsoleUsers users) {
        this.listeners = listeners;
        this.sessions = users.sessions();
    }

    /** The token is in the fragment, which a browser sends to nobody. */
    @Descriptor("prints the web console's address, with a login token that works once, within two minutes")
    public String open() {
        URI address = listeners.addresses().stream()
                .min(Comparator.comparing(one -> !LOOPBACK.contains(host(one))))
                .orElseThrow(() -> new IllegalArgumentException("this node has no HTTP address: set "
                        + GregorConfigs.HTTP_LISTENERS_CONFIG
                        + "=http://127.0.0.1:9404 and restart it; if the key is set, the log says why it is not open"));
        return address.getScheme() + "://" + host(address) + ":" + address.getPort() + Routes.PAGE + "/#token="
                + sessions.newToken();
    }

    private static String host(URI address) {
        return LOOPBACK_OF_WILDCARD.getOrDefault(address.getHost(), address.getHost());
    }
}
