package io.gregor.shared.keys;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the entries of {@code gregor.http.listeners}. Immutable. Any thread may call it. */
public final class HttpAddresses {
    private static final Pattern ENTRY =
            Pattern.compile("(https?)://([^:/?#@\\[]*|\\[.+]):(\\d{1,5})/?", Pattern.CASE_INSENSITIVE);
    private static final int HIGHEST_PORT = 65_535;

    private HttpAddresses() {}

    /**
     * Returns the distinct addresses. As in {@code listeners}, no host means every interface and port 0 a free port.
     *
     * @throws IllegalArgumentException if an entry is not {@code http://host:port} or {@code https://host:port}
     */
    public static List<URI> parse(List<?> entries) {
        return entries.stream()
                .map(entry -> parse(String.valueOf(entry)))
                .distinct()
                .toList();
    }

    private static URI parse(String entry) {
        Matcher parts = ENTRY.matcher(entry);
        if (!parts.matches() || Integer.parseInt(parts.group(3)) > HIGHEST_PORT) {
            throw new IllegalArgumentException(entry);
        }
        String host = parts.group(2).isEmpty() ? "0.0.0.0" : parts.group(2);
        try {
            return new URI(
                    parts.group(1).toLowerCase(Locale.ROOT),
                    null,
                    host,
                    Integer.parseInt(parts.group(3)),
                    null,
                    null,
                    null);
        } catch (URISyntaxException malformed) {
            throw new IllegalArgumentException(entry, malformed);
        }
    }
}
