package io.gregor.junit.spring;

import io.gregor.junit.GregorClusterBuilder;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives a cluster the listeners of an annotation's broker properties. The first becomes the cluster's listener for clients.
 * Those of controllers are left out, since the cluster has its own. Immutable.
 */
final class Listeners {
    private static final String BOUND = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final String PROTOCOLS = "listener.security.protocol.map";
    private static final String CONTROLLERS = "controller.listener.names";

    static final Set<String> KEYS = Set.of(BOUND, ADVERTISED, PROTOCOLS, CONTROLLERS);

    private static final Pattern ENTRY = Pattern.compile("([\\w-]+)://(.*):(\\d{1,5})");
    private static final Pattern THIS_HOST = Pattern.compile("(?i)|localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0");

    private record Listener(String name, int port) {}

    private final Map<String, String> settings;
    private final List<Listener> bound;

    Listeners(Map<String, String> settings) {
        this.settings = settings;
        List<Listener> given = parse(BOUND);
        // Without any, Spring's listener is PLAINTEXT with ZooKeeper, and EXTERNAL with KRaft.
        bound = given.isEmpty() ? List.of(new Listener(isMapped("EXTERNAL") ? "EXTERNAL" : "PLAINTEXT", 0)) : given;
        bound.forEach(listener -> requirePlaintext(listener.name()));
    }

    /** The annotation's ports apply unless the first listener has a fixed one. */
    void addTo(GregorClusterBuilder builder, int[] annotated, int brokers) {
        if (brokers > 1 && bound.stream().anyMatch(listener -> listener.port() != 0)) {
            throw refusal(
                    BOUND,
                    "gives count=" + brokers + " brokers the same port; use port 0 there, and the attribute ports");
        }
        int[] first =
                bound.get(0).port() == 0 ? annotated : new int[] {bound.get(0).port()};
        builder.ports(first);
        Set<Integer> open = new HashSet<>(Set.of(0));
        IntStream.of(first).forEach(open::add);
        for (Listener further : bound.subList(1, bound.size())) {
            builder.listener(name(further), "PLAINTEXT").listenerPorts(name(further), further.port());
            open.add(further.port());
        }
        if (!parse(ADVERTISED).stream().map(Listener::port).allMatch(open::contains)) {
            throw refusal(
                    ADVERTISED, "must have the ports of listeners; leave it out, and use inject() in place of a proxy");
        }
    }

    /** A key of one listener gets the name that this has in the cluster. */
    String inCluster(String key) {
        return bound.stream()
                .filter(listener -> key.startsWith(prefix(listener.name())))
                .map(listener -> prefix(name(listener))
                        + key.substring(prefix(listener.name()).length()))
                .findFirst()
                .orElse(key);
    }

    private String name(Listener listener) {
        if (listener.equals(bound.get(0))) {
            return "CLIENT";
        }
        return listener.name().replace('-', '_').replaceFirst("^(CLIENT|INTERNAL|CONTROLLER)$", "$1_2");
    }

    private static String prefix(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }

    private List<Listener> parse(String key) {
        List<String> controllers = settings.containsKey(CONTROLLERS) ? entries(CONTROLLERS) : List.of("CONTROLLER");
        Map<String, Listener> listeners = new LinkedHashMap<>();
        for (String entry : entries(key)) {
            Matcher parts = ENTRY.matcher(entry);
            if (!parts.matches()) {
                throw refusal(key, "must be like PLAINTEXT://localhost:9092");
            }
            String name = parts.group(1);
            if (controllers.contains(name)) {
                continue;
            }
            if (!THIS_HOST.matcher(parts.group(2)).matches()) {
                throw refusal(key, "must name localhost, since the cluster listens only on 127.0.0.1");
            }
            if (listeners.put(name, new Listener(name, Integer.parseInt(parts.group(3)))) != null) {
                throw refusal(
                        key, "must have each name once; give several brokers their ports with the attribute ports");
            }
        }
        return List.copyOf(listeners.values());
    }

    private boolean isMapped(String name) {
        return entries(PROTOCOLS).stream().anyMatch(entry -> entry.startsWith(name + ":"));
    }

    private void requirePlaintext(String name) {
        if (isMapped(name)
                ? !entries(PROTOCOLS).contains(name + ":PLAINTEXT")
                : name.matches("SSL|SASL_(PLAINTEXT|SSL)")) {
            throw new IllegalArgumentException("listener=" + name + " must be PLAINTEXT with @EmbeddedGregor;"
                    + " use a GregorCluster with tls() or users(), and @DynamicPropertySource");
        }
    }

    private List<String> entries(String key) {
        String value = settings.getOrDefault(key, "").replaceAll("\\s", "").toUpperCase(Locale.ROOT);
        return Stream.of(value.split(",", -1)).filter(entry -> !entry.isEmpty()).toList();
    }

    private IllegalArgumentException refusal(String key, String rule) {
        return new IllegalArgumentException(key + "=" + settings.get(key) + " " + rule);
    }
}
