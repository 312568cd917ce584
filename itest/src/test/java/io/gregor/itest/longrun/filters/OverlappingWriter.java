package io.gregor.itest.longrun.filters;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.cluster.Waits;
import io.gregor.testkit.Commands;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** One producer of a library, idempotent if the library can be. Owned by the test's thread. */
interface OverlappingWriter extends AutoCloseable {
    /**
     * Makes all calls at once, and throws unless all succeed. Spaces separate the calls, and commas the records of one
     * call. A record is {@code PARTITION:TIMESTAMP:VALUE}. A script reads this as a line, and prints {@code written}.
     */
    void write(String calls);

    @Override
    void close();

    static OverlappingWriter open(Library library, String bootstrap, String topic, Path directory) throws IOException {
        if (library == Library.JAVA) {
            return new OfJava(
                    new KafkaProducer<>(
                            Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer()),
                    topic);
        }
        boolean isNode = library == Library.KAFKAJS;
        Path script = directory.resolve(isNode ? "overlap.js" : "overlap.py");
        try (InputStream source = OverlappingWriter.class.getResourceAsStream("/longrun/" + script.getFileName())) {
            Files.copy(source, script, StandardCopyOption.REPLACE_EXISTING);
        }
        Path log = directory.resolve(topic + ".log");
        String interpreter = isNode ? "node" : System.getProperty("gregor.it.python", "python3");
        return new OfScript(
                new ProcessBuilder(interpreter, script.toString(), library.name(), bootstrap, topic)
                        .redirectError(log.toFile())
                        .start(),
                log);
    }

    record OfJava(KafkaProducer<String, String> producer, String topic) implements OverlappingWriter {
        @Override
        public void write(String calls) {
            Stream.of(calls.split("[ ,]"))
                    .map(record -> record.split(":", -1))
                    .map(words -> producer.send(new ProducerRecord<String, String>(
                            topic, Integer.valueOf(words[0]), Long.valueOf(words[1]), null, words[2])))
                    .toList()
                    .forEach(Waits::get);
        }

        @Override
        public void close() {
            producer.close();
        }
    }

    record OfScript(Process process, Path log) implements OverlappingWriter {
        @Override
        public void write(String calls) {
            new PrintWriter(process.outputWriter(), true).println(calls);
            String answer = Waits.get(Background.supply(
                    () -> process.inputReader().lines().findFirst().orElse("ended")));
            assertThat(answer).as(() -> Commands.text(log)).isEqualTo("written");
        }

        @Override
        public void close() {
            Waits.get(process.destroyForcibly().onExit());
        }
    }
}
