package io.gregor.prometheus.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fuzzer;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ScrapeRequestFuzzTest {
    @Test
    void theNamesOfAnyQuerySurviveARoundTrip() {
        Fuzzer.ofText("name[]=a_b&other=c&&name%5B%5D=d+%C3%A9%26")
                .words("%", "%ff", "%25", "&", "name[]=")
                .refusing(URISyntaxException.class)
                .check(input -> names(new String(input, UTF_8)), (input, names) -> {
                    String query = names.stream()
                            .map(name -> "name[]=" + URLEncoder.encode(name, UTF_8))
                            .collect(Collectors.joining("&"));
                    assertThat(names(query)).isEqualTo(names);
                });
    }

    @Test
    void gzipIsSentOnlyToAClientThatNamesItWithAWeightAboveZero() {
        Fuzzer.ofText("gzip", "br, GZIP; q=0.5, zstd", "gzip;q=0.0,identity", "x-gzip;q=1")
                .words("gzip", ";q=0", "0", ".")
                .check(input -> takesGzip(new String(input, US_ASCII)), (input, takesGzip) -> {
                    if (takesGzip) {
                        assertThat(new String(input, US_ASCII).split(",", -1))
                                .anyMatch(ScrapeRequestFuzzTest::isWantedGzip);
                    }
                });
    }

    private static boolean isWantedGzip(String coding) {
        String[] parts = coding.split(";", -1);
        return parts[0].strip().equalsIgnoreCase("gzip")
                && (parts.length == 1 || !parts[1].strip().matches("(?i)q=[0.]*"));
    }

    private static Set<String> names(String query) throws URISyntaxException {
        return ScrapeRequest.of(new URI("/metrics?" + query), Map.of()).names();
    }

    private static boolean takesGzip(String header) {
        return ScrapeRequest.of(URI.create("/metrics"), Map.of("Accept-Encoding", List.of(header)))
                .takesGzip();
    }
}
