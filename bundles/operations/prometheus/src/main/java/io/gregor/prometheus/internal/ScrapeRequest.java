package io.gregor.prometheus.internal;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a client asks for. Immutable.
 *
 * @param accept the formats that it takes
 * @param names the values of {@code name[]}; empty for all metrics
 */
public record ScrapeRequest(String accept, boolean takesGzip, Set<String> names) {
    private static final String NAME = "name[]=";
    private static final Pattern GZIP =
            Pattern.compile("(^|,)\\s*gzip\\s*($|,|;\\s*q=(1|0\\.0*[1-9]))", Pattern.CASE_INSENSITIVE);

    /** Reads a request, whose headers are found in any case. */
    public static ScrapeRequest of(URI uri, Map<String, List<String>> headers) {
        String query = Objects.requireNonNullElse(uri.getRawQuery(), "");
        Set<String> names = Arrays.stream(query.split("&", -1))
                .map(parameter -> URLDecoder.decode(parameter, StandardCharsets.UTF_8))
                .filter(parameter -> parameter.startsWith(NAME))
                .map(parameter -> parameter.substring(NAME.length()))
                .collect(Collectors.toUnmodifiableSet());
        return new ScrapeRequest(
                header(headers, "Accept"),
                GZIP.matcher(header(headers, "Accept-Encoding")).find(),
                names);
    }

    private static String header(Map<String, List<String>> headers, String name) {
        return String.join(",", Objects.requireNonNullElse(headers.get(name), List.of()));
    }
}
