package io.gregor.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The fuzzer finds a planted fault of each kind. */
class FuzzerTest {
    private final Fuzzer fuzzer = Fuzzer.ofText("12345678");

    @Test
    void reportsAnUnexpectedExceptionWithSeedAndShrunkInput() {
        assertThatThrownBy(() -> fuzzer.check(
                        input -> 1 / (new String(input, UTF_8).contains("\0") ? 0 : 1), (input, result) -> {}))
                .hasMessageContainingAll("-Dgregor.fuzz.seed=", "hex=00\n")
                .hasCauseInstanceOf(ArithmeticException.class);
    }

    @Test
    void findsAnAllocationThatTrustsALength() {
        assertThatThrownBy(() -> fuzzer.allocating(60_000, 0)
                        .refusing(BufferUnderflowException.class)
                        .check(input -> new byte[ByteBuffer.wrap(input).getChar()], (input, result) -> {}))
                .hasMessageContaining("sizeBytes=2\n")
                .cause()
                .hasMessageContaining("limitBytes=60000");
    }

    @Test
    void aRefusalInThePropertyIsAFailure() {
        assertThatThrownBy(() -> fuzzer.refusing(NumberFormatException.class)
                        .check(input -> new String(input, UTF_8), (input, text) -> Long.parseLong(text)))
                .hasCauseInstanceOf(NumberFormatException.class);
    }

    @Test
    void aRefusedSampleIsAFailure() {
        assertThatThrownBy(() -> fuzzer.refusing(NumberFormatException.class)
                        .check(input -> Byte.valueOf(new String(input, UTF_8)), (input, result) -> {}))
                .hasMessageContaining("a sample fails");
    }

    @Test
    void theSeedDeterminesTheInputs() {
        assertThat(inputs(1)).isEqualTo(inputs(1)).isNotEqualTo(inputs(2));
    }

    private static List<ByteBuffer> inputs(long seed) {
        return Stream.generate(new Mutations(seed, List.of(new byte[20]), List.of())::next)
                .limit(50)
                .map(ByteBuffer::wrap)
                .toList();
    }
}
