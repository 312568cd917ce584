package io.gregor.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaunchTest {
    @TempDir
    Path process;

    @Test
    void readsTheCommandLineOfKafka() throws IOException {
        Path directory = Files.createDirectory(process.resolve("cwd")).toRealPath();
        Files.writeString(
                process.resolve("cmdline"),
                "java -cp libs/* -Djava.security.auth.login.config=jaas.conf kafka.Kafka file --override a=1 --override=b=2 "
                        .replace(' ', '\0'));

        Launch launch = Launch.ofProcess(process);

        assertThat(launch.classPath()).isEqualTo("libs/*");
        assertThat(launch.overrides()).containsExactly("a=1", "b=2");
        assertThat(launch.jaasFile()).contains(directory.resolve("jaas.conf"));
    }
}
