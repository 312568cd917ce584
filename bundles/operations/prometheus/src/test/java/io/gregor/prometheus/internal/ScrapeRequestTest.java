package io.gregor.prometheus.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScrapeRequestTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gzip|true",
                "br, GZIP, zstd|true",
                "gzip; q=0.5|true",
                "gzip;q=1.0|true",
                "gzip;q=0|false",
                "gzip;q=0.0, br|false",
                "identity|false"
            })
    void takesGzipOnlyIfItSaysSo(String header, boolean takesGzip) {
        ScrapeRequest request = ScrapeRequest.of(URI.create("/metrics"), Map.of("Accept-Encoding", List.of(header)));

        assertThat(request.takesGzip()).isEqualTo(takesGzip);
    }

    @Test
    void readsNamesWithPlainAndEncodedBrackets() {
        ScrapeRequest request = ScrapeRequest.of(URI.create("/metrics?name[]=a&other=b&&name%5B%5D=c"), Map.of());

        assertThat(request.names()).containsExactlyInAnyOrder("a", "c");
    }
}
