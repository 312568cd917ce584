package io.gregor.tools.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.jline.reader.History;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateHistoryTest {
    @Test
    void keepsNoLineWithASecret() {
        PrivateHistory history = new PrivateHistory();

        history.add("config:set listener.name.a.ssl.key.PASSWORD=x");
        history.add("listener:add A :0 --set 'plain.sasl.jaas.config=x'");
        history.add("config:set ssl.keystore.key=x");
        history.add("topic:list");

        assertThat(history).extracting(History.Entry::line).containsExactly("topic:list");
    }

    @Test
    void theValueOfASettingIsRememberedButNotStored(@TempDir Path home) throws IOException {
        Path file = home.resolve("history");
        PrivateHistory history = new PrivateHistory();
        try (Terminal terminal = new DumbTerminal(InputStream.nullInputStream(), OutputStream.nullOutputStream())) {
            history.attach(LineReaderBuilder.builder()
                    .terminal(terminal)
                    .variable(LineReader.HISTORY_FILE, file)
                    .build());

            history.add("config:set rsm.config.account.key=x");
            history.add("connection:list listener=EXTERNAL");
            history.save();
        }

        assertThat(history).hasSize(2);
        assertThat(file).content().contains("connection:list").doesNotContain("config:set");
    }

    @Test
    void onlyTheUserCanReadTheFile(@TempDir Path home) throws IOException {
        Map<String, String> environment = Map.of("HOME", home.toString());
        Path file = PrivateHistory.file(environment).orElseThrow();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(PrivateHistory.file(environment)).contains(home.resolve(".local/state/gregor/history"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void thereIsNoFileWhereNoneCanBeMade(@TempDir Path home) throws IOException {
        assertThat(PrivateHistory.file(Map.of(
                        "XDG_STATE_HOME", Files.createFile(home.resolve("file")).toString())))
                .isEmpty();
    }
}
