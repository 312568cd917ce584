package io.gregor.junit;

import io.gregor.junit.client.Client;
import io.gregor.testkit.NodeProcess;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Loads the package {@code wire} over the distribution's jars. It sees neither the test's Kafka nor its logging, and the
 * test sees nothing of it. Shared: any thread.
 */
final class WireLoader extends URLClassLoader {
    private static final ClassLoader TEST = WireLoader.class.getClassLoader();
    private static final String WIRE = "io.gregor.junit.wire.";

    private static final List<String> OF_WIRE = List.of(
            "common.protocol.Errors",
            "common.message.MetadataResponseData",
            "common.message.CreateTopicsResponseData",
            "common.message.DescribeConfigsResponseData");

    /** Each of these draws in many others. */
    private static final List<String> OF_CLIENTS = List.of(
            "common.protocol.ApiKeys",
            "common.protocol.Errors",
            "common.requests.AbstractRequest",
            "common.requests.AbstractResponse",
            "clients.producer.ProducerConfig",
            "clients.producer.KafkaProducer",
            "clients.producer.internals.Sender",
            "clients.producer.internals.RecordAccumulator",
            "clients.producer.internals.TransactionManager",
            "clients.NetworkClient",
            "common.network.Selector",
            "common.network.ChannelBuilders",
            "common.metrics.Metrics",
            "common.telemetry.internals.ClientTelemetryReporter",
            "shaded.io.opentelemetry.proto.resource.v1.Resource",
            "shaded.io.opentelemetry.proto.common.v1.KeyValue",
            "clients.consumer.ConsumerConfig",
            "clients.consumer.KafkaConsumer",
            "clients.consumer.internals.ClassicKafkaConsumer",
            "clients.consumer.internals.ConsumerCoordinator",
            "clients.consumer.internals.ConsumerProtocol",
            "clients.consumer.internals.Fetcher");

    WireLoader(Path distribution, Path temporary) throws IOException {
        super("gregor-junit", new URL[0], getPlatformClassLoader());
        addJars(distribution.resolve("bundles/10"), "engine-*.jar");
        addJars(distribution.resolve("tools"), "*.jar");
        addJars(distribution.resolve("lib"), "slf4j-api-*.jar");
        // Without a provider, SLF4J would print a warning.
        Path quiet = temporary.resolve("quiet");
        Files.writeString(
                Files.createDirectories(quiet.resolve("META-INF/services"))
                        .resolve("org.slf4j.spi.SLF4JServiceProvider"),
                "org.slf4j.helpers.NOP_FallbackServiceProvider");
        addURL(quiet.toUri().toURL());
    }

    private void addJars(Path folder, String glob) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, glob)) {
            for (Path jar : jars) {
                addURL(jar.toUri().toURL());
            }
        }
    }

    /**
     * Kafka's tables of messages and settings take about a second to load in the application's client. The test's
     * thread has that time while the nodes start.
     */
    void warmUp() {
        load(this, OF_WIRE);
        load(TEST, OF_CLIENTS);
        ManagementFactory.getPlatformMBeanServer();
    }

    private static void load(ClassLoader loader, List<String> names) {
        for (String name : names) {
            try {
                Class.forName("org.apache.kafka." + name, true, loader);
            } catch (ClassNotFoundException | LinkageError absent) {
                // The application has another client, or none.
            }
        }
    }

    Client newClient(Supplier<Map<Integer, Integer>> ports, String password) {
        try {
            return (Client) loadClass(WIRE + "WireClient")
                    .getConstructor(Supplier.class, String.class)
                    .newInstance(ports, password);
        } catch (ReflectiveOperationException damaged) {
            throw new LinkageError("the jar of gregor-junit is damaged", damaged);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith(Client.class.getPackageName() + ".")) {
            return TEST.loadClass(name);
        }
        if (!name.startsWith(WIRE) && !name.startsWith(NodeProcess.class.getPackageName() + ".")) {
            return super.findClass(name);
        }
        try (InputStream in = TEST.getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException fault) {
            throw new ClassNotFoundException(name, fault);
        }
    }
}
