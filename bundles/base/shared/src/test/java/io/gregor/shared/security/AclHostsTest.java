package io.gregor.shared.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AclHostsTest {
    @ParameterizedTest
    @CsvSource({
        "::1, 0:0:0:0:0:0:0:1",
        "[::1], 0:0:0:0:0:0:0:1",
        "2001:0DB8::A, 2001:db8:0:0:0:0:0:a",
        "::ffff:192.0.2.1, 192.0.2.1",
        "fe80::1%2, fe80:0:0:0:0:0:0:1%2"
    })
    void spellsAnIpv6AddressAsAuthorizersCompareIt(String typed, String stored) {
        assertThat(AclHosts.canonical(typed)).isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "", "192.0.2.1", "localhost", "2001:db8::/32", "1::2::3", "cafe:9092"})
    void leavesOtherHostsAlone(String host) {
        assertThat(AclHosts.canonical(host)).isEqualTo(host);
    }
}
