package io.gregor.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;

class ApiClientTest {
    @Test
    void leavesTheBytesOfTheHandler() {
        assertThat(ApiClient.checked(ByteBuffer.wrap(new byte[] {0, 0, 0, 'o', 'k'})))
                .isEqualTo(UTF_8.encode("ok"));
    }

    @Test
    void throwsKafkasExceptionWithTheMessage() {
        assertThatThrownBy(() -> ApiClient.checked(ByteBuffer.wrap(new byte[] {0, 44, 3, 'n', 'o'})))
                .isInstanceOf(PolicyViolationException.class)
                .hasMessage("no");
    }
}
