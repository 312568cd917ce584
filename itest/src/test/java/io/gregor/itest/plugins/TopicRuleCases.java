package io.gregor.itest.plugins;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.plugins.filters.RuleList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A plugin's commands change the rules of a topic through any broker. Broker 3 has an older version of the plugin. */
public class TopicRuleCases {
    private static final int RULES_EACH = 8;

    private final Cluster cluster = SharedCluster.borrow();

    @BeforeEach
    void deployPlugin() throws IOException {
        for (int broker : Cluster.BROKERS) {
            PluginJar.named(RuleList.PLUGIN, broker == 3 ? "1.0.0" : "2.0.0")
                    .imports(
                            "io.gregor.api",
                            "io.gregor.api.cluster",
                            "io.gregor.api.records",
                            "io.gregor.api.shell",
                            "org.apache.kafka.clients.consumer",
                            "org.apache.kafka.common.config",
                            "org.apache.kafka.common.protocol",
                            "org.osgi.framework")
                    .activator(RuleList.class)
                    .writeTo(jar(broker));
        }
        Cluster.BROKERS.forEach(broker ->
                soon().until(() -> succeed(broker, "plugin:list state=live").contains(RuleList.PLUGIN)));
    }

    @AfterEach
    void removePlugin() throws IOException {
        for (int broker : Cluster.BROKERS) {
            Files.deleteIfExists(jar(broker));
        }
        Cluster.BROKERS.forEach(this::awaitRemoved);
    }

    @Test
    void rulesThatAreAddedAtOnceAreAllKeptAndJournaledInOrder() {
        String topic = cluster.topics().create("raced-rules", List.of(1)).topic();

        List<CompletableFuture<List<String>>> users = Cluster.BROKERS.stream()
                .map(broker -> Background.supply(() -> addRules(broker, topic)))
                .toList();
        List<String> entries =
                users.stream().flatMap(user -> user.join().stream()).toList();

        soon().untilAsserted(
                        () -> assertThat(rules(topic)).hasSize(entries.size()).doesNotHaveDuplicates());
        List<String> rules = rules(topic);
        for (int count = 1; count < rules.size(); count++) {
            String before = '"' + String.join(",", rules.subList(0, count)) + '"';
            String after = '"' + String.join(",", rules.subList(0, count + 1)) + '"';
            assertThat(entries)
                    .filteredOn(entry -> entry.contains(before) && entry.contains(after))
                    .hasSize(1);
        }
        succeed(1, "rules:clear " + topic);
    }

    /** Returns the journal's entries. */
    private List<String> addRules(int broker, String topic) {
        List<String> lines = IntStream.range(0, RULES_EACH)
                .mapToObj(index -> succeed(broker, "rules:add " + topic + " r" + broker + index))
                .toList();
        return lines.stream()
                .map(line -> succeed(broker, "change:show " + number(line) + " -o json"))
                .toList();
    }

    @Test
    void anOlderVersionRefusesANewFormButAMissingOneDoesNot() throws IOException {
        String topic = cluster.topics().create("new-rules", List.of(1)).topic();
        succeed(1, "rules:add " + topic + " a");

        Finished refused = cluster.shell(1, "rules:add " + topic + " 'b*'");
        assertThat(refused.status()).isOne();
        assertThat(refused.output()).contains("broker=3", "a star is unknown");
        assertThat(rules(topic)).containsExactly("a");

        succeed(1, "rules:add " + topic + " 'b*' --force");
        String cleared = succeed(1, "rules:clear " + topic);
        assertThat(cluster.shell(1, "change:undo " + number(cleared)).output())
                .contains("broker=3", "a star is unknown");

        succeed(1, "rules:add " + topic + " c");
        Files.delete(jar(3));
        awaitRemoved(3);
        succeed(1, "rules:add " + topic + " 'd*'");
        succeed(1, "rules:clear " + topic);
    }

    @Test
    void thePluginReadsWhatItsFilterRefusesAndFindsTheClientsFiles() {
        TopicPartition partition = cluster.topics().create("stored-rules", List.of(2), RuleList.KEY + "=secret");
        cluster.clients().write(partition, List.of("a", "secret", "end"));

        assertThat(succeed(1, "rules:stored " + partition.topic())).contains("a secret end");
        assertThat(cluster.gregor(1, "shell rules:file a.json").output()).containsPattern("(?m)^/.*a\\.json$");
        assertThat(cluster.shell(1, "rules:file a.json").output()).contains("must be an absolute path");
        succeed(1, "rules:clear " + partition.topic());
    }

    private List<String> rules(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return soon().ignoreExceptions()
                .until(
                        () -> List.of(Waits.get(cluster.admin()
                                        .describeConfigs(List.of(resource))
                                        .all())
                                .get(resource)
                                .get(RuleList.KEY)
                                .value()
                                .split(",")),
                        rules -> !rules.contains(""));
    }

    private static String number(String line) {
        return Pattern.compile("change:undo (\\d+)")
                .matcher(line)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private String succeed(int broker, String command) {
        Finished finished = cluster.shell(broker, command);
        assertThat(finished.status()).as("%s: %s", command, finished.output()).isZero();
        return finished.output();
    }

    private void awaitRemoved(int broker) {
        soon().until(() -> !succeed(broker, "plugin:list").contains(RuleList.PLUGIN));
    }

    private Path jar(int broker) {
        return cluster.spec(broker).home().resolve("deploy/rules.jar");
    }
}
