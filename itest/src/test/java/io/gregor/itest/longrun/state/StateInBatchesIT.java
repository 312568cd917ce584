package io.gregor.itest.longrun.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.LongRun;
import io.gregor.itest.security.SecuredNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies 1,000 topics with 3,000 ACLs by turns with Kafka's Admin client and with a file, and then files of 3,000 and 30,000 ACLs.
 * Each ACL has a principal of its own, and so a command of its own. The times of a file include the start of its client.
 */
@LongRun(property = "gregor.it.state")
class StateInBatchesIT {
    private static final int TOPICS = 1_000;
    private static final int ACLS = 3_000;
    private static final int ROUNDS = 3;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private SecuredNode start() throws IOException {
        return SecuredNode.startWithAuthorizer(
                Files.createDirectory(folder.resolve("home")), "-Xmx1g", "log.index.size.max.bytes=4096");
    }

    @Test
    void aFileTakesAtMostFiveTimesAsLongAsTheAdminClient() throws Exception {
        try (SecuredNode node = start()) {
            List<Long> adminMs = new ArrayList<>();
            List<Long> fileMs = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                adminMs.add(byAdminClient(node, "admin" + round));
                fileMs.add(byFile(node, "file" + round, TOPICS, ACLS));
            }
            System.out.printf("topics=%d acls=%d adminMs=%s fileMs=%s%n", TOPICS, ACLS, adminMs, fileMs);
            assertThat(median(fileMs)).isLessThanOrEqualTo(5 * median(adminMs));
            assertThat(node.process().loggedErrors()).isEmpty();
        }
    }

    @Test
    void tenTimesAsManyAclsTakeAboutTenTimesAsLong() throws Exception {
        try (SecuredNode node = start()) {
            long fewMs = byFile(node, "few", 0, ACLS);
            long manyMs = byFile(node, "many", 0, 10 * ACLS);
            System.out.printf("acls=%d ms=%d acls=%d ms=%d%n", ACLS, fewMs, 10 * ACLS, manyMs);
            assertThat(manyMs).isLessThanOrEqualTo(15 * fewMs);
        }
    }

    private static long median(List<Long> times) {
        return times.stream().sorted().toList().get(times.size() / 2);
    }

    private static long byAdminClient(SecuredNode node, String prefix) throws Exception {
        long startNs = System.nanoTime();
        try (Admin admin = Admin.create(node.clients())) {
            admin.createTopics(
                            IntStream.range(0, TOPICS)
                                    .mapToObj(at -> new NewTopic(prefix + "." + at, 1, (short) 1))
                                    .toList(),
                            new CreateTopicsOptions().timeoutMs(120_000))
                    .all()
                    .get();
            admin.createAcls(IntStream.range(0, ACLS)
                            .mapToObj(at -> new AclBinding(
                                    new ResourcePattern(
                                            ResourceType.TOPIC, prefix + "." + at % TOPICS, PatternType.LITERAL),
                                    new AccessControlEntry(
                                            "User:app-" + at, "*", AclOperation.READ, AclPermissionType.ALLOW)))
                            .toList())
                    .all()
                    .get();
        }
        return Duration.ofNanos(System.nanoTime() - startNs).toMillis();
    }

    private long byFile(SecuredNode node, String prefix, int topics, int acls) throws IOException {
        StringBuilder file = new StringBuilder("topics:\n");
        for (int at = 0; at < topics; at++) {
            file.append("  %s.%d: {partitions: 1}\n".formatted(prefix, at));
        }
        file.append("acls:\n");
        for (int at = 0; at < acls; at++) {
            file.append("  - {principal: 'User:app-%d', operation: READ, resource: 'topic:%s.%d'}\n"
                    .formatted(at, prefix, at % TOPICS));
        }
        Path path = Files.writeString(folder.resolve("cluster.yaml"), file);
        long startNs = System.nanoTime();
        Finished applied = GregorProcess.gregor(
                folder, "shell", "--home", node.process().home().toString(), "state:apply", path.toString());
        long tookMs = Duration.ofNanos(System.nanoTime() - startNs).toMillis();
        assertThat(applied.output().lines().reduce((earlier, later) -> later))
                .contains("applied: commands=" + (topics + acls));
        return tookMs;
    }
}
