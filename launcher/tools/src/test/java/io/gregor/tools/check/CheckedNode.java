package io.gregor.tools.check;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** The files of a combined node in a temporary directory, and what {@code gregor check} says about them. */
final class CheckedNode {
    static final String CLUSTER = "q1Sh-9_ISia_zwGINzRvyQ";

    final Map<String, String> environment = new HashMap<>();
    final Path file;
    final Path metadata;
    private final Path root;

    record Report(int status, String text, String errors) {
        /** The findings below a title, each on one line. */
        List<String> under(String title) {
            return Stream.of(text.split("\n\n"))
                    .filter(section -> section.startsWith(title))
                    .flatMap(section -> Stream.of(section.split("\n  \\* ")).skip(1))
                    .map(finding -> finding.replaceAll("\n +", " "))
                    .toList();
        }
    }

    CheckedNode(Path root) throws IOException {
        this.root = root;
        this.file = Files.createDirectories(root.resolve("kafka/config")).resolve("server.properties");
        this.metadata = root.resolve("data/__cluster_metadata-0");
        add(
                "process.roles=broker,controller",
                "node.id=1",
                "controller.quorum.voters=1@127.0.0.1:9093",
                "controller.listener.names=CONTROLLER",
                "listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093",
                "log.dirs=" + root.resolve("data"));
    }

    void add(String... lines) throws IOException {
        Files.write(file, List.of(lines), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    void format() throws IOException {
        Files.createDirectories(metadata);
        Files.write(root.resolve("data/meta.properties"), List.of("version=1", "node.id=1", "cluster.id=" + CLUSTER));
    }

    /** Appends a batch to a file of the metadata log. */
    void store(String name, long offset, ApiMessage... messages) throws IOException {
        SimpleRecord[] records =
                Stream.of(messages).map(CheckedNode::serialized).toArray(SimpleRecord[]::new);
        Files.write(
                metadata.resolve(name),
                Utils.toArray(MemoryRecords.withRecords(offset, Compression.NONE, records)
                        .buffer()),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private static SimpleRecord serialized(ApiMessage message) {
        ApiMessageAndVersion versioned = new ApiMessageAndVersion(message, (short) 0);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        byte[] bytes = new byte[MetadataRecordSerde.INSTANCE.recordSize(versioned, cache)];
        MetadataRecordSerde.INSTANCE.write(versioned, cache, new ByteBufferAccessor(ByteBuffer.wrap(bytes)));
        return new SimpleRecord(bytes);
    }

    /** Writes a plain jar with one class, of which only the constant pool exists. */
    void jar(String path, String className, String... references) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(root.resolve(path)))) {
            jar.putNextEntry(new JarEntry(className.replace('.', '/') + ".class"));
            DataOutputStream out = new DataOutputStream(jar);
            out.writeLong(0xCAFEBABE0000003DL);
            out.writeShort(3 + 2 * references.length);
            out.writeByte(5);
            out.writeLong(0);
            for (int i = 0; i < references.length; i++) {
                out.writeByte(1);
                out.writeUTF(references[i].replace('.', '/'));
                out.writeByte(7);
                out.writeShort(3 + 2 * i);
            }
        }
    }

    Report check(String... options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status = CheckCommand.run(
                Stream.concat(Stream.of(file.toString()), Stream.of(options)).toList(),
                root.resolve("home"),
                environment,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Report(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
