package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import io.gregor.itest.SharedNode;
import io.gregor.itest.shipped.Operator;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The official tests of JSON Schema through a broker. The property names the folder {@code tests} of Debian's json-schema-test-suite. */
@LongRun(property = "gregor.it.schema.suite", inGroup = "")
class JsonSchemaSuiteIT {
    private final GregorProcess node = SharedNode.borrow();
    private final Operator operator = new Operator(node.home());
    private final List<String> wrong = new ArrayList<>();
    private int verdicts;

    @TempDir
    Path directory;

    @Test
    void draftsFourToSeven() throws IOException {
        operator.run("plugin:enable contracts");
        operator.run("topic:create suite");
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "enable.idempotence", false, "linger.ms", 0),
                new StringSerializer(),
                new StringSerializer())) {
            for (int draft : List.of(4, 6, 7)) {
                for (File file : Path.of(System.getProperty("gregor.it.schema.suite"), "draft" + draft)
                        .toFile()
                        .listFiles((folder, name) -> name.endsWith(".json") && !name.equals("refRemote.json"))) {
                    for (JsonNode group : new ObjectMapper().readTree(file)) {
                        run(draft, group, producer);
                    }
                }
            }
        }
        System.out.println("verdicts=" + verdicts + " wrong=" + wrong.size());
        assertThat(wrong).isEmpty();
        assertThat(verdicts).isGreaterThan(1_000);
    }

    private void run(int draft, JsonNode group, KafkaProducer<String, String> producer) throws IOException {
        if (group.get("schema") instanceof ObjectNode schema) {
            schema.put("$schema", "http://json-schema.org/draft-0" + draft + "/schema#");
        }
        String name = "draft " + draft + " " + group.get("description");
        var set = node.shell("contract:set suite --mode reject --json-schema "
                + Files.writeString(
                        directory.resolve("schema.json"), group.get("schema").toString()));
        if (set.status() != 0) {
            wrong.add(name + ": " + set.output());
            return;
        }
        for (JsonNode test : group.get("tests")) {
            Throwable fault = org.assertj.core.api.Assertions.catchThrowable(() -> producer.send(
                            new ProducerRecord<>("suite", test.get("data").toString()))
                    .get());
            verdicts++;
            if (test.get("valid").asBoolean()
                    ? fault != null
                    : fault == null
                            || !(fault.getCause() instanceof InvalidRecordException)
                            || fault.getMessage().contains("rule=limit")) {
                wrong.add(name + " " + test.get("description") + ": " + fault);
            }
        }
    }
}
