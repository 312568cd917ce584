package io.gregor.itest.longrun.migration;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;

import io.gregor.itest.longrun.ClientReport;
import io.gregor.itest.longrun.DefaultClients;
import io.gregor.itest.longrun.RunOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Owned by the test thread. Runs the code blocks of docs/migrate.md under load. Runs only with
 * {@code -Dgregor.it.migration=plain} or {@code secured}.
 */
@EnabledIfSystemProperty(named = MigrationIT.WALK, matches = ".*")
class MigrationIT {
    static final String WALK = "gregor.it.migration";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void aClusterMovesToGregorAndBackWithoutErrorOrLoss() throws Exception {
        String walk = RunOptions.property(WALK, "", "plain|secured", "plain or secured");
        Path kafkaLibs = RunOptions.requireKafkaLibs();
        DefaultClients.assertInstalled();
        System.out.println("migration: walk=" + walk + " directory=" + directory);
        Security security = new Security(walk.equals("secured"), directory);
        security.writeStores();
        try (Site site = new Site(directory, kafkaLibs, security)) {
            site.start();
            System.out.println("PASSED: walk=" + walk + " " + walkUnderLoad(site, security));
        } catch (RuntimeException | AssertionError failure) {
            System.out.println("FAILED: walk=" + walk + " directory=" + directory + " " + failure);
            throw failure;
        }
    }

    private static List<ClientReport> walkUnderLoad(Site site, Security security) throws IOException {
        try (Admin admin = Admin.create(site.client(Security.ADMIN));
                DefaultClients clients = security.defaultClients(site.bootstrap())) {
            security.createAcls(admin);
            createTopics(admin);
            clients.start();
            clients.awaitProgress();
            try (Pipeline pipeline = new Pipeline(site.client(Security.APPLICATION))) {
                Walk walk = new Walk(site, security, new Inspection(admin, site.machines()), clients, pipeline);
                List<ClientReport> reports = clients.during(walk::thereAndBack);
                reports.forEach(ClientReport::assertNoErrorOrLoss);
                return reports;
            }
        }
    }

    private static void createTopics(Admin admin) {
        var fromStart =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        var shareGroup = new ConfigResource(ConfigResource.Type.GROUP, Pipeline.SHARE_GROUP);
        get(admin.incrementalAlterConfigs(Map.of(shareGroup, List.of(fromStart)))
                .all());
        get(admin.createTopics(Stream.concat(DefaultClients.LIBRARIES.stream(), Pipeline.COPIES.stream())
                        .map(topic -> new NewTopic(topic, 3, (short) 3))
                        .toList())
                .all());
        // Each node leads a partition, and responds once it has read all of the above.
        var partitions = IntStream.range(0, 3)
                .boxed()
                .collect(Collectors.toMap(
                        index -> new TopicPartition(Pipeline.SOURCE, index), index -> OffsetSpec.latest()));
        soon().ignoreException(IllegalStateException.class)
                .untilAsserted(() -> get(admin.listOffsets(partitions).all()));
    }
}
