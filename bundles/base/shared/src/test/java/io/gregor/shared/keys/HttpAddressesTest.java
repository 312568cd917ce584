package io.gregor.shared.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class HttpAddressesTest {
    @Test
    void readsAddressesAsListenersHasThem() {
        assertThat(HttpAddresses.parse(List.of("HTTP://:9404", "https://[::1]:0/", "http://0.0.0.0:9404")))
                .map(URI::toString)
                .containsExactly("http://0.0.0.0:9404", "https://[::1]:0");
    }

    @Test
    void refusesAnythingElse() {
        for (String entry : List.of(
                "9404",
                "h:1",
                "SSL://h:1",
                "http://h",
                "http://h:65536",
                "http://h:1/a",
                "http://a b:1",
                "http://a?b:1",
                "http://a#b:1",
                "http://user@h:1",
                "http://[x]:1")) {
            assertThatIllegalArgumentException().as(entry).isThrownBy(() -> HttpAddresses.parse(List.of(entry)));
        }
    }
}
