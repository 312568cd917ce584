package io.gregor.node.internal.config;

import static io.gregor.testing.Growth.NUMBER;
import static io.gregor.testing.Growth.RUN;

import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shared.security.AclHosts;
import io.gregor.shared.security.PrincipalSpelling;
import io.gregor.testing.Growth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsGrowthTest {
    @TempDir
    Path home;

    @Test
    void theLinesOfAFile() {
        Growth.in(RUN)
                .repeatingOnly(
                        "a", " ", "\n", "\\", "a=\\\n", "#\n", "log.dir=a\nmetrics.context.k" + NUMBER + "='v'\n")
                .refusing(InvalidSettingsException.class)
                .check(this::warn);
    }

    @Test
    void theValuesOfAFile() {
        Growth.in("log.dirs=" + RUN, "super.users=a" + RUN, "listeners=a" + RUN, "broker.rack=a" + RUN)
                .repeatingOnly(" ", ",", "{", "a", "%A", "${a", ",\u201e", ", ", "\\ ", "\\\n", "\\\\")
                .refusing(InvalidSettingsException.class)
                .check(text -> read(text).typed().forEach(ValueMistakes::in));
    }

    @Test
    void keys() {
        Growth.in(RUN, "listener.name." + RUN)
                .repeating("_")
                .refusing(IllegalArgumentException.class)
                .check(key -> {
                    KnownKeys.shown(key);
                    KeyMistakes.in(key);
                    SecretKeys.isSecret(key);
                    ConfigKeySuggester.nearest(key, KnownKeys.DEFINITION.names());
                    KnownKeys.checkPrefix(key);
                });
    }

    @Test
    void principalsAndAddresses() {
        Growth.in("User:" + RUN, "User:subject=" + RUN, "User:CN=" + RUN)
                .repeating("CN=a,", "\\,", "+CN=a")
                .check(PrincipalSpelling::problem);
        Growth.in(RUN, "[" + RUN).repeating("a:", "%").check(AclHosts::canonical);
    }

    private void warn(String text) throws IOException {
        Settings settings = read(text);
        KnownKeys.check(settings);
        TypingMistakes.warnings(settings);
        Synonyms.warnings(settings);
    }

    private Settings read(String text) throws IOException {
        Path file = home.resolve("server.properties");
        Files.deleteIfExists(file);
        return Settings.read(Files.writeString(file, text), List.of());
    }
}
