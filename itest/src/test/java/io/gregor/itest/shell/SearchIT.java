package io.gregor.itest.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import io.gregor.itest.shipped.Operator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code topic:search} on a real log. Owned by the test thread. */
class SearchIT {
    private static final int RECORDS = 20_000;

    private final GregorProcess node = SharedNode.borrow();
    private final Operator operator = new Operator(node.home());
    private final JsonShell shell = new JsonShell(node);

    /** A record with one string, whose length is below 64. */
    enum Format {
        JSON("", text -> "{\"customer\":\"" + text + "\"}"),
        AVRO(
                "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"customer\",\"type\":\"string\"}]}",
                text -> (char) (2 * text.length()) + text),
        PROTOBUF(
                "syntax = \"proto3\"; message Order { string customer = 1; }",
                text -> "\n" + (char) text.length() + text);

        final String schema;
        final UnaryOperator<String> encoder;

        Format(String schema, UnaryOperator<String> encoder) {
            this.schema = schema;
            this.encoder = encoder;
        }
    }

    private KafkaProducer<String, String> producer(String key, String value) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", node.bootstrap(), key, value),
                new StringSerializer(),
                new StringSerializer());
    }

    private void fill(String topic, Format format, int partitions) {
        operator.run("topic:create " + topic + " --partitions " + partitions);
        try (KafkaProducer<String, String> producer = producer("compression.type", "lz4")) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(
                        new ProducerRecord<>(topic, i % partitions, "o-" + i, format.encoder.apply("c-" + i + ".")));
            }
        }
    }

    private List<String> found(String name, String arguments) throws IOException {
        return shell.json("topic:search " + arguments).get("records").findValuesAsText(name);
    }

    @Test
    void oneRecordIsFoundInEachFormat(@TempDir Path folder) throws IOException {
        operator.run("plugin:enable contracts");
        for (Format format : Format.values()) {
            String name = format.name().toLowerCase(Locale.ROOT);
            fill(name, format, 3);
            if (format != Format.JSON) {
                Path schema = Files.writeString(folder.resolve(name), format.schema);
                operator.run("contract:set " + name + " --" + name + " " + schema + " --mode observe");
            }

            for (String criterion :
                    List.of("c-17.", "--key o-17", "--since 2h --where 'value.customer == \"c-17.\"'")) {
                JsonNode result = shell.json("topic:search " + name + " " + criterion);
                assertThat(result.findValuesAsText("key"))
                        .as(name + " " + criterion)
                        .containsExactly("o-17");
                assertThat(result.get("searched").asInt()).isEqualTo(RECORDS);
                assertThat(result.get("recordsLeftOut").asInt()).isZero();
            }
            assertThat(found("key", name + " --since 2999-01-01")).isEmpty();
        }
    }

    @Test
    void valuesOfARegistryAreDecodedAtOnceBesideOneThatOnlyLooksLikeThem() throws IOException {
        HttpServer registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", exchange -> {
            boolean isKnown = exchange.getRequestURI().getPath().equals("/schemas/ids/7");
            exchange.sendResponseHeaders(isKnown ? 200 : 404, 0);
            new ObjectMapper()
                    .writeValue(
                            exchange.getResponseBody(),
                            isKnown ? Map.of("schema", Format.AVRO.schema) : Map.of("error_code", 40403));
        });
        operator.run("topic:create framed");
        try (KafkaProducer<String, String> producer = producer("acks", "all")) {
            producer.send(new ProducerRecord<>("framed", "\0\0\0\0\6c-1"));
            producer.send(new ProducerRecord<>("framed", "\0\0\0\0\7" + Format.AVRO.encoder.apply("c-1")));
        }
        assertThat(operator.run("topic:read framed")).as("without a registry").doesNotContain("not decoded");
        assertThat(operator.refusal("config:set contracts.registry.url=http://schema_registry:8081"))
                .contains("cannot be reached");
        registry.start();
        try {
            operator.run("config:set contracts.registry.url=http://127.0.0.1:"
                    + registry.getAddress().getPort());

            assertThat(found("decodedValue", "framed c-1")).containsExactly("null", "{\"customer\":\"c-1\"}");
            assertThat(operator.run("topic:read framed")).contains("customer");
            assertThat(operator.run("topic:search framed 42")).contains("only --where finds numbers");
        } finally {
            registry.stop(0);
        }
    }

    @Test
    void aConditionThatCannotBeTrueIsExplained() {
        operator.run("topic:create mixed");
        operator.run("topic:write mixed '{\"id\":17}'");
        operator.run("topic:write mixed plain");

        assertThat(operator.run("topic:search mixed --where 'value.id == 17'"))
                .contains("left out: records=1, from partition=0 offset=1", "found 1");
        assertThat(operator.run("topic:search mixed --where 'value.id == \"17\"'"))
                .contains("field=value.id", "found 0");
        assertThat(operator.run("topic:search mixed --where 'value.di == 17'")).contains("field=value.di");
        assertThat(operator.refusal("topic:search mixed --where 'value.id = 17'"))
                .contains("column=10");
    }

    @Test
    void eachRecordHasTheOutcomeOfItsOwnTransaction() throws IOException {
        operator.run("topic:create paid");
        try (KafkaProducer<String, String> producer = producer("transactional.id", "searched")) {
            producer.initTransactions();
            for (Runnable end : List.<Runnable>of(
                    producer::commitTransaction, producer::abortTransaction, producer::commitTransaction, () -> {})) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("paid", "x"));
                producer.flush();
                end.run();
            }

            assertThat(found("transaction", "paid x")).containsExactly("committed", "aborted", "committed", "pending");
            producer.abortTransaction();
        }
    }

    @Test
    void aThirdSearchIsRefusedUntilTheClientsOfTheOthersHaveLeft() throws IOException {
        fill("slow", Format.JSON, 1);
        String numbers = IntStream.range(0, 100).boxed().toList().toString();
        String endless =
                "topic:search slow --pace 1 --where '%s.exists(a, %<s.exists(b, a + b < 0))'".formatted(numbers);

        try (SocketChannel text = begin(endless);
                SocketChannel json = begin(endless + " -o json")) {
            assertThat(text.read(ByteBuffer.allocate(1)) + json.read(ByteBuffer.allocate(1)))
                    .isEqualTo(2);

            assertThat(operator.refusal("topic:search slow")).contains("searches=2 already run");
        }

        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            try (SocketChannel again = begin(endless)) {
                assertThat(Channels.newInputStream(again).readNBytes(3))
                        .asString()
                        .isEqualTo("at ");
                await().atMost(Duration.ofSeconds(20))
                        .until(() -> node.shell("topic:search slow").status() == 0);
            }
        });
    }

    private SocketChannel begin(String command) throws IOException {
        SocketChannel socket =
                SocketChannel.open(UnixDomainSocketAddress.of(node.home().resolve("run/gregor.sock")));
        socket.write(StandardCharsets.UTF_8.encode(command));
        return socket.shutdownOutput();
    }
}
