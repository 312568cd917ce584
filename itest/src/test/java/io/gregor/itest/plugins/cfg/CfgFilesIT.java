package io.gregor.itest.plugins.cfg;

import static io.gregor.itest.cluster.Waits.soon;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import io.gregor.itest.Thorough;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.plugins.PluginJar;
import io.gregor.itest.shipped.Batches;
import io.gregor.itest.shipped.Operator;
import io.gregor.testkit.Folders;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code PID.cfg} files in {@code deploy/}. Owned by the test thread. */
class CfgFilesIT {
    private static final List<String> LOGGERS = List.of("SizeLimit", "org.osgi.service.log.LogService");

    private final GregorProcess node = SharedNode.borrow();
    private final Operator operator = new Operator(node.home());
    private final Path deploy = node.home().resolve("deploy");

    private interface Steps {
        void take() throws Exception;
    }

    @BeforeEach
    void createTopic() {
        operator.run("topic:create orders");
    }

    @Test
    void editsLetNoRecordPassShowNoValueAndOutliveARestart() throws Exception {

        save("SizeLimit.cfg", "max.bytes=1");
        save("io.gregor.broker.cfg", "role=controller");
        awaitListed("SizeLimit.cfg .*waiting .*no deployed plugin has pid=SizeLimit");
        save("SizeLimit.java", Files.readString(Path.of("../docs/extend/examples/SizeLimit.java")));
        awaitReason("the limit is 1");
        LOGGERS.forEach(logger -> operator.run("log:level " + logger + " DEBUG"));

        Set<String> results = resultsDuring(() -> {
            Files.delete(deploy.resolve("SizeLimit.cfg"));
            awaitReason("the limit is 1000");
            save("SizeLimit.cfg", "max.bytes=2\ntoken=hunter2-first");
            awaitReason("the limit is 2");
            save("SizeLimit.cfg", "max.bytes=3\nfilter.time.ms=0");
            awaitListed("SizeLimit.cfg .*broken .*keeps its previous values.*filter.time.ms");
            save("SizeLimit.cfg", "max.bytes=hunter2-second");
            awaitListed("SizeLimit.cfg .*broken .*keeps its previous values.*NumberFormatException");
        });
        assertThat(results).isSubsetOf("the limit is 1", "the limit is 1000", "the limit is 2");
        operator.run("felix:stop io.gregor.plugins");
        operator.run("felix:start io.gregor.plugins");
        awaitListed("SizeLimit.cfg .*broken");
        assertValuesAreHidden();

        node.kill();
        node.restart();
        String first = soon().until(this::write, result -> !result.contains("NOT_LEADER"));
        assertThat(first).isEqualTo("the limit is 2");
        awaitListed("SizeLimit.cfg .*broken .*NumberFormatException");
        awaitListed("io.gregor.broker.cfg .*waiting");

        operator.run("plugin:remove SizeLimit");
        soon().untilAsserted(() -> assertThat(node.home().resolve("configured")).isEmptyDirectory());
    }

    private void assertValuesAreHidden() throws IOException {
        try (var cached = Files.walk(node.home().resolve("run/cache"))) {
            assertThat(cached.filter(Files::isRegularFile))
                    .noneMatch(file -> contentOf(file.toFile(), ISO_8859_1).contains("hunter2"));
        }
        for (String command : List.of(
                "plugin:show SizeLimit",
                "scr:info SizeLimit",
                "info SizeLimit | grep max",
                "inspect cap service SizeLimit")) {
            assertThat(operator.run(command))
                    .containsPattern("max.bytes\\S* ?= ?\\[hidden]")
                    .doesNotContain("hunter2");
        }
        assertThat(operator.run("plugin:list; change:list -o json; scr:list; filter:list; bundle SizeLimit")
                        + node.logText())
                .contains("applied: SizeLimit.cfg", "at SizeLimit.<init>")
                .doesNotContain("hunter2");
    }

    @Test
    @Thorough
    void aRestoredFileDoesNotBringBackWhatWasRemovedOfItsRollout(@TempDir Path folder) throws IOException {
        Path values = Files.writeString(folder.resolve("SizeLimit.cfg"), "max.bytes=1");
        rollOut("SizeLimit", values);
        rollOut("TopicAlias", Files.writeString(values, "max.bytes=2"));
        operator.run("plugin:remove TopicAlias");

        node.kill();
        save("SizeLimit.cfg", "max.bytes=1");
        node.restart();

        awaitReason("the limit is 2");
        assertThat(operator.run("plugin:list")).doesNotContain("TopicAlias");
        assertThat(operator.run("plugin:list --cluster")).contains("removed on this node alone");
        List.of("TopicAlias", "SizeLimit", "SizeLimit.cfg")
                .forEach(name -> operator.run("plugin:remove " + name + " --cluster --force"));
    }

    private void rollOut(String example, Path values) throws IOException {
        Path source = Files.copy(
                Path.of("../docs/extend/examples", example + ".java"), values.resolveSibling(example + ".java"));
        operator.run(
                "plugin:rollout " + Folders.protect(source) + " " + Folders.protect(values) + " --for 1s --allow-idle");
    }

    @Test
    void versionsSideBySideAndALibraryEachHaveValuesThatWork() throws Exception {
        library().writeTo(deploy.resolve("words.jar"));
        filter("1.0.0", "optional", "unused first").writeTo(deploy.resolve("refuser-1.jar"));
        awaitListed("words .*broken .*it needs a word");
        save("words.cfg", "word=red");
        save("first.cfg", "word=one");
        awaitReason("red one");

        Set<String> results = resultsDuring(() -> {
            filter("2.0.0", "require", "second").writeTo(deploy.resolve("refuser-2.jar"));
            awaitListed("refuser +2.0.0 +(waiting|broken)");
            save("second.cfg", "word=two");
            awaitReason("red two");
            Files.delete(deploy.resolve("second.cfg"));
            awaitListed("second.cfg .*broken .*a component requires it");
            operator.run("plugin:remove refuser");
            awaitReason("red one");
        });
        assertThat(results).isSubsetOf("red one", "red two");

        // The filter stops with the library's service, and producers are told to retry meanwhile.
        results = resultsDuring(() -> {
            save("words.cfg", "word=blue");
            awaitReason("blue one");
            save("words.cfg", "wrod=green");
            awaitListed("words.cfg .*broken .*it needs a word");
            awaitReason("blue one");
        });

        assertThat(results).isSubsetOf("red one", "blue one", "NOT_ENOUGH_REPLICAS []");
    }

    private static PluginJar library() {
        return bundle(
                "words",
                "1.0.0",
                Parts.Word.class,
                "init='1'",
                "<property name='of' value='words'/><service><provide interface='java.util.function.Supplier'/></service>");
    }

    private static PluginJar filter(String version, String policy, String pids) {
        return bundle(
                "refuser",
                version,
                Parts.Refuser.class,
                "init='2' configuration-policy='%s' configuration-pid='%s'".formatted(policy, pids),
                """
                <property name='filter.name' value='refuser'/><property name='topic' value='orders'/>
                <property name='role' value='broker'/>
                <service><provide interface='io.gregor.api.records.RecordFilter'/></service>
                <reference name='words' interface='java.util.function.Supplier' target='(of=words)' parameter='0'/>
                """);
    }

    private static PluginJar bundle(String name, String version, Class<?> type, String attributes, String elements) {
        return PluginJar.named(name, version)
                .imports("io.gregor.api.records")
                .classes(Parts.class)
                .header("Service-Component", "OSGI-INF/*.xml")
                .text("OSGI-INF/part.xml", """
                        <scr:component xmlns:scr='http://www.osgi.org/xmlns/scr/v1.4.0' name='%s' %s>
                          %s<implementation class='%s'/>
                        </scr:component>
                        """.formatted(name, attributes, elements, type.getName()));
    }

    private void save(String name, String text) throws IOException {
        Files.move(
                Folders.protect(Files.writeString(deploy.resolve(".part"), text)),
                deploy.resolve(name),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void awaitListed(String pattern) {
        soon().untilAsserted(
                        () -> assertThat(node.shell("plugin:list").output()).containsPattern(pattern));
    }

    private void awaitReason(String reason) {
        soon().untilAsserted(() ->
                assertThat(write()).as(() -> operator.run("plugin:list")).isEqualTo(reason));
    }

    /** Writes records without a pause while the steps are taken. */
    private Set<String> resultsDuring(Steps steps) throws Exception {
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Set<String>> results = Background.supply(() -> {
            Set<String> all = new HashSet<>();
            try (RawClient client = RawClient.connect(node.port())) {
                while (!isOver.get()) {
                    all.add(write(client));
                }
                return all;
            } catch (IOException fault) {
                throw new UncheckedIOException(fault);
            }
        });
        try {
            steps.take();
        } finally {
            isOver.set(true);
        }
        return Waits.get(results);
    }

    private String write() throws IOException {
        try (RawClient client = RawClient.connect(node.port())) {
            return write(client);
        }
    }

    /** The filter's reason, or else the offset or the error. */
    private static String write(RawClient client) throws IOException {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1001]));
        var response = (ProduceResponse) client.call(Batches.produce(new TopicPartition("orders", 0), batch), 0);
        return response.data().responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .flatMap(partition -> partition.recordErrors().stream())
                .map(error -> error.batchIndexErrorMessage())
                .findFirst()
                .orElse(Batches.result(response));
    }
}
