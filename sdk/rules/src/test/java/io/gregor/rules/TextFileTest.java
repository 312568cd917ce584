package io.gregor.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsWhatWindowsSaves(String encoding) throws IOException {
        assertThat(TextFile.read(
                        Files.write(directory.resolve("f"), ((char) 0xFEFF + "größe\r\nb\rc").getBytes(encoding))))
                .isEqualTo("größe\nb\nc");
    }

    @Test
    void doesNotGuessAnotherEncoding() throws IOException {
        Path file = Files.writeString(directory.resolve("f"), "größe", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> TextFile.read(file)).hasMessageContaining("is not UTF-8");
    }
}
