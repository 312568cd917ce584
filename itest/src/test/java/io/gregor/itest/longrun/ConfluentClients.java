package io.gregor.itest.longrun;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.testkit.Commands;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Confluent's clients and serializers for Python, in a process of {@code payments.py}. Owned by the test thread. */
final class ConfluentClients implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path log;
    private final Process process;
    private final Writer requests;
    private final BufferedReader responses;

    ConfluentClients(String bootstrap, String registry, Path log) {
        this.log = log;
        process = Commands.start(new ProcessBuilder(
                        System.getProperty("gregor.it.python", "python3"),
                        "src/test/resources/longrun/payments.py",
                        bootstrap,
                        registry)
                .redirectError(log.toFile()));
        requests = process.outputWriter(UTF_8);
        responses = process.inputReader(UTF_8);
    }

    void register(String topic, int version, JsonNode value) {
        call(Map.of("do", "register", "topic", topic, "version", version, "value", value));
    }

    /** Each record has {@code key}, {@code token} and {@code value}, and gets {@code error} and {@code bytes}. */
    JsonNode write(String topic, String user, int version, List<? extends JsonNode> records) {
        return call(Map.of("do", "write", "topic", topic, "user", user, "version", version, "records", records));
    }

    /** The {@code records} by their keys, each with its {@code bytes}, and the {@code ends} of the partitions. */
    JsonNode read(String topic, String user) {
        return call(Map.of("do", "read", "topic", topic, "user", user));
    }

    private JsonNode call(Map<String, Object> request) {
        try {
            requests.write(JSON.writeValueAsString(request) + "\n");
            requests.flush();
            String response = responses.readLine();
            assertThat(response)
                    .as(() -> "the response of payments.py, which says:\n" + Commands.text(log))
                    .isNotNull();
            return JSON.readTree(response);
        } catch (IOException fault) {
            throw new UncheckedIOException(Commands.text(log), fault);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
