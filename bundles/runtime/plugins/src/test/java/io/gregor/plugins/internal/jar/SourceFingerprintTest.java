package io.gregor.plugins.internal.jar;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceFingerprintTest {
    private static final String SOURCE =
            """
        package io.gregor.sample;
        class Rule {
            int limit = 100;
            java.util.function.Predicate<String> test() {
                return name -> name != null && name.length() < limit * 1.5 && name.startsWith("a");
            }
        }""";

    @TempDir
    Path folder;

    /** If this value changes, so do those in {@link KnownJars}. */
    @ParameterizedTest
    @ValueSource(strings = {"-g", "-g:source", "-parameters"})
    void isTheSameWhateverTheCompilerAdds(String option) throws IOException {
        assertThat(fingerprint(SOURCE, option)).isEqualTo("684ae791");
    }

    @ParameterizedTest
    @CsvSource({"100,101", "1.5,2.5", "< limit,<= limit", "startsWith,endsWith", "!=,=="})
    void differsAfterASmallPatch(String before, String after) throws IOException {
        assertThat(fingerprint(SOURCE.replace(before, after), "-g")).isNotEqualTo(fingerprint(SOURCE, "-g"));
    }

    private String fingerprint(String source, String option) throws IOException {
        Path jar = folder.resolve("rule.jar");
        run(
                "javac",
                option,
                "-proc:none",
                "--release",
                "17",
                "-d",
                folder.toString(),
                Files.writeString(folder.resolve("Rule.java"), source).toString());
        run("jar", "cf", jar.toString(), "-C", folder.toString(), "io");
        return SourceFingerprint.of(jar);
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
