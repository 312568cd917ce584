package io.gregor.plugins.internal.update;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only a bundle that differs gets the signature check, and the next start runs all bundles of the release. */
class SameCodeTest {
    @TempDir
    Path folder;

    @Test
    void anEmptyDirectoryIsNoChange() throws IOException {
        assertThat(SameCode.isIn(jar("one", "a/", ""), jar("other", "b/", ""))).isTrue();
    }

    @Test
    void contentInADirectoryIsAChange() throws IOException {
        assertThat(SameCode.isIn(jar("one", "a/", ""), jar("other", "a/", "content")))
                .isFalse();
    }

    private Path jar(String name, String entry, String content) throws IOException {
        Path jar = folder.resolve(name + ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry(entry));
            out.write(content.getBytes(UTF_8));
        }
        return jar;
    }
}
