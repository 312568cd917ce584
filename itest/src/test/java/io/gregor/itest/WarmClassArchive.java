package io.gregor.itest;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.security.SecuredNode;
import java.io.File;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Has the distribution's class archive written before the first test's node starts. The archive holds the classes of the
 * first node that stops, so this one uses what most tests use. Owned by the test thread.
 */
public final class WarmClassArchive {
    private static boolean isEnsured;

    private WarmClassArchive() {}

    /** Waits if another test JVM is writing the archive. */
    public static void ensure() {
        if (isEnsured) {
            return;
        }
        isEnsured = true;
        try (FileChannel lock = FileChannel.open(Path.of("target", "class-archive.lock"), CREATE, WRITE)) {
            lock.lock();
            File lib = GregorProcess.DISTRIBUTION.resolve("lib").toFile();
            if (lib.list((folder, name) -> name.endsWith(".jsa")).length == 0) {
                runNode(Files.createTempDirectory("gregor-archive"));
            }
        } catch (Exception fault) {
            throw new IllegalStateException("the node that writes the class archive failed", fault);
        }
    }

    private static void runNode(Path home) throws Exception {
        // A node that does not verify classes writes no archive.
        try (SecuredNode node = SecuredNode.startWithAuthorizer(home, "-XX:+BytecodeVerificationRemote")) {
            writeAndRead(node.addScramUsers().clients(SecurityProtocol.SASL_SSL, "SCRAM-SHA-256", "admin"));
            List.of("config:set num.io.threads=4", "change:list", "connection:list")
                    .forEach(node.process()::shell);
            try (NodeJmx jmx = NodeJmx.attach(node.process())) {
                jmx.threads("");
            }
            node.process().stop();
        } finally {
            Utils.delete(home.toFile());
        }
    }

    private static void writeAndRead(Map<String, Object> settings) {
        settings.putAll(Map.of("transactional.id", "warm", "group.id", "warm", "auto.offset.reset", "earliest"));
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("warm", "value"));
            producer.flush();
            producer.commitTransaction();
            consumer.subscribe(List.of("warm"));
            await().atMost(GregorProcess.READY_LIMIT)
                    .until(() -> !consumer.poll(Duration.ofSeconds(1)).isEmpty());
        }
    }
}
