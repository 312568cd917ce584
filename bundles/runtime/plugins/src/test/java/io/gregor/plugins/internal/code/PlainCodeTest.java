package io.gregor.plugins.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.re2j.Pattern;
import com.yammer.metrics.core.MetricName;
import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.testing.Fake;
import io.netty.internal.tcnative.Library;
import io.netty.internal.tcnative.SSL;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

class PlainCodeTest {
    @TempDir
    Path folder;

    @Test
    void theNodeWinsForTypesThatPassBetweenIt() throws Exception {
        PlainCode code = withCopiesOf(Uuid.class, Logger.class, MetricName.class);

        for (Class<?> shared : List.of(Uuid.class, Logger.class, MetricName.class)) {
            assertThat(code.loadClass(shared.getName())).isSameAs(shared);
        }
    }

    @Test
    void thePluginWinsForOtherLibraries() throws Exception {
        PlainCode code = withCopiesOf(Pattern.class);

        assertThat(code.loadClass(Pattern.class.getName()).getClassLoader()).isSameAs(code);
        assertThat(withCopiesOf().loadClass(Pattern.class.getName())).isSameAs(Pattern.class);
    }

    @Test
    void jacksonIsThePluginsOnlyWithItsDatabind() throws Exception {
        String core = JsonFactory.class.getName();

        assertThat(withCopiesOf(JsonFactory.class).loadClass(core)).isSameAs(JsonFactory.class);
        assertThat(withCopiesOf(JsonFactory.class, ObjectMapper.class).loadClass(core))
                .isNotSameAs(JsonFactory.class);
    }

    @Test
    void aPluginSeesItsOwnNettyAndNeverThatOfTheNode() throws Exception {
        String library = "META-INF/native/libnetty_tcnative_linux_x86_64.so";
        PlainCode code = withCopiesOf(Library.class);

        assertThat(code.loadClass(Library.class.getName()).getClassLoader()).isSameAs(code);
        assertThatThrownBy(() -> code.loadClass(SSL.class.getName())).isInstanceOf(ClassNotFoundException.class);
        assertThat(Uuid.class.getClassLoader().getResource(library)).isNotNull();
        assertThat(code.getResource(library)).isNull();
        assertThat(code.resources(library)).isEmpty();
    }

    @Test
    void aMissingClassIsNamedAndNothingElse() {
        assertThatThrownBy(() -> withCopiesOf().loadClass("a.B"))
                .isInstanceOf(ClassNotFoundException.class)
                .hasMessage("a.B");
    }

    private PlainCode withCopiesOf(Class<?>... classes) throws IOException {
        Path file = Files.createTempFile(folder, "", ".jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            for (Class<?> type : classes) {
                jar.putNextEntry(new JarEntry(PluginCode.entry(type.getName())));
                try (InputStream bytes = type.getResourceAsStream(type.getSimpleName() + ".class")) {
                    bytes.transferTo(jar);
                }
            }
        }
        return new PlainCode("test", List.of(file), Fake.of(PluginCode.class, (self, method, arguments) -> {
            throw new ClassNotFoundException("not found by the bundle");
        }));
    }
}
