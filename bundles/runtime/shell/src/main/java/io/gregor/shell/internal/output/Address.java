package io.gregor.shell.internal.output;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host and a port, in Kafka's listener syntax. Immutable.
 *
 * @param host empty for every address of the machine
 * @param port 0 for a free one
 */
public record Address(String host, int port) {
    private static final Pattern FORM = Pattern.compile("\\[?([0-9a-zA-Z\\-%._:]*?)]?:([0-9]{1,5})");
    private static final int HIGHEST_PORT = 65_535;

    /**
     * Reads {@code host:port}.
     *
     * @param name the argument's name, for the error message
     * @throws IllegalArgumentException if the text is not an address
     */
    public static Address of(String name, String typed) {
        Matcher parts = FORM.matcher(typed);
        if (parts.matches() && Integer.parseInt(parts.group(2)) <= HIGHEST_PORT) {
            return new Address(parts.group(1), Integer.parseInt(parts.group(2)));
        }
        throw new IllegalArgumentException(
                name + "=" + typed + " must be HOST:PORT with a port from 0 to 65535, for example 127.0.0.1:9094");
    }

    /** Reads a host alone. */
    public static String host(String typed) {
        Matcher parts = FORM.matcher(typed + ":0");
        if (!parts.matches() || typed.chars().filter(letter -> letter == ':').count() == 1) {
            throw new IllegalArgumentException(
                    "host=" + typed + " must be a host name or an IP address, without a port");
        }
        return parts.group(1);
    }

    /** Reads a port alone. */
    public static int port(String typed) {
        if (!typed.matches("[0-9]{1,5}") || Integer.parseInt(typed) > HIGHEST_PORT) {
            throw new IllegalArgumentException("port=" + typed + " must be a number from 0 to 65535");
        }
        return Integer.parseInt(typed);
    }

    /** Returns {@code host:port}, with an IPv6 host in brackets. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
