package io.gregor.shared.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangesTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.5,true",
        "10.0.0.4,false",
        "10.1.1.255,true",
        "10.1.2.0,false",
        "fd00::1,true",
        "fe00::1,false",
        "::10.0.0.5,false"
    })
    void containsOnlyWhatIsListed(String address, boolean isIn) {
        assertThat(AddressRanges.of("k", "10.0.0.5, 10.1.0.0/23,fd00::/8")
                        .contain(AddressRanges.literal(address).orElseThrow()))
                .isEqualTo(isIn);
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "10.0.0", "10.0.0.256", "010.0.0.1", "10.0.0.0/33", "10.0.0.0/", ":::", "*"})
    void refusesAllElse(String entry) {
        assertThatThrownBy(() -> AddressRanges.of("k", entry)).hasMessageContainingAll(entry, "such as 10.0.0.5");
    }
}
