package io.gregor.tools.check;

import static io.gregor.testing.Growth.RUN;

import io.gregor.testing.Growth;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JaasFileGrowthTest {
    @TempDir
    Path home;

    @Test
    void theModulesOfAJaasFile() {
        Path file = home.resolve("jaas.conf");
        Findings findings = new Findings(file);
        NamedPlugins plugins = new NamedPlugins(new Jars(List.of(), findings), null, home, findings);

        Growth.in(RUN, "KafkaServer {" + RUN + "};")
                .repeating("/* ", "KafkaServer {", ";a", "} ")
                .check(text -> {
                    Files.deleteIfExists(file);
                    plugins.checkJaas(Files.writeString(file, text));
                });
    }
}
