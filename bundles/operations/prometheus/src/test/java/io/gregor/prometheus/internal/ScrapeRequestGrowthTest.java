package io.gregor.prometheus.internal;

import static io.gregor.testing.Growth.NUMBER;
import static io.gregor.testing.Growth.RUN;

import io.gregor.testing.Growth;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScrapeRequestGrowthTest {
    @Test
    void theQueryAndTheEncodings() {
        Growth.in(RUN)
                .repeatingOnly("&", "name[]=a" + NUMBER + "&", "%41")
                .refusing(IllegalArgumentException.class)
                .check(query -> ScrapeRequest.of(URI.create("/metrics?" + query), Map.of()));
        Growth.in(RUN, "gzip" + RUN, "gzip;q=0." + RUN)
                .repeating("0", ", ", ",gzip;")
                .check(header -> ScrapeRequest.of(URI.create("/metrics"), Map.of("Accept-Encoding", List.of(header))));
    }
}
