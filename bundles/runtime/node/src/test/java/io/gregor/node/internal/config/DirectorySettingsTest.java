package io.gregor.node.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectorySettingsTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({"log.dirs=\"a\", \"a\"", "log.dirs=~/a, ~/a", "log.dir=b, data", "log.dirs=müll, mÃ¼ll"})
    void keepsTheDataThatALiteralReadingPutSomewhere(String line, String literal) throws IOException {
        assumeTrue(Charset.forName(System.getProperty("sun.jnu.encoding"))
                .newEncoder()
                .canEncode(literal));
        Path data = formatted(literal);
        NodeFile file = NodeFile.combined(home).and(line);
        DirectorySettings directories = new DirectorySettings(file.settings(), home);

        directories.absolute();
        directories.check();

        assertThat(directories.warnings()).singleElement().asString().contains(line, data.toString());
        assertThat(file.read().logDirs()).containsExactly(data);
        assertThat(ConfigParser.readAgain(file.settings(), home).logDirs()).containsExactly(data);
    }

    @Test
    void usesTheMeantDirectoryOnceItIsFormatted() throws IOException {
        formatted("data");
        Path meant = formatted("b");

        assertThat(NodeFile.combined(home).with("log.dir=b").read().logDirs()).containsExactly(meant);
    }

    private Path formatted(String name) throws IOException {
        Path directory = Files.createDirectories(home.resolve(name));
        Files.createFile(directory.resolve("meta.properties"));
        return directory;
    }
}
