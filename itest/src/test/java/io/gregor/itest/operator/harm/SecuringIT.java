package io.gregor.itest.operator.harm;

import static io.gregor.itest.operator.harm.WatchedCluster.ENFORCING;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.ShellSocket;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** An open cluster goes to enforced ACLs as docs/operate/securing.md says, while clients of three libraries work. */
class SecuringIT {

    private static final int UNCONFIRMED = 3;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private WatchedCluster watched;

    @AfterEach
    void stop() {
        Optional.ofNullable(watched).ifPresent(WatchedCluster::close);
    }

    @Test
    void aClusterIsSecuredWithoutADeniedRequestAndOpensOnlyAfterAConfirmedReload() throws IOException {
        Witnesses.assumeInstalled();
        watched = new WatchedCluster(directory, List.of());
        Witnesses witnesses = watched.start();
        Instant begin = Instant.now();

        observe();
        refuseWhatIsNotReady();
        applyTheProposal();
        enforce();

        watched.awaitPeace();
        transact();
        assertThat(Witnesses.ALL)
                .as("%s", witnesses)
                .allMatch(name -> witnesses.lastFault(name).isBefore(begin));
        assertThat(watched.run("acl:test User:java-reader READ topic:kafkajs-writer"))
                .startsWith("denied");
        assertThat(watched.run("acl:list principal=User:java-writer")).containsPattern("WRITE +ALLOW +\\d{4}-");

        goBack();
    }

    private Finished inScript(int id, String command) {
        return ShellSocket.inScript(watched.cluster.spec(id).home(), command);
    }

    private void observe() {
        assertThat(inScript(1, "acl:propose").output()).contains("acl:observe");
        watched.run("acl:observe");
        Waits.soon().untilAsserted(() -> assertThat(watched.run("acl:propose")).contains("All nodes have answered"));
        watched.awaitPeace();
        transact();
        try (Admin admin = Admin.create(Witnesses.settings(watched.bootstrap(), WatchedCluster.GUEST))) {
            assertThat(Waits.get(admin.listTopics().names())).contains(Witnesses.FEEDER);
            Waits.get(admin.listTransactions().all());
        }
        // A reader uses its group only with its next heartbeat.
        Waits.soon()
                .untilAsserted(() -> assertThat(watched.run("acl:uses covered=no resource=GROUP operation=READ"))
                        .contains(Witnesses.READERS));
    }

    /** Each run has another transactional id, as a job does. */
    private void transact() {
        Map<String, Object> settings = Witnesses.settings(watched.bootstrap(), WatchedCluster.GUEST);
        settings.put("transactional.id", "billing-" + UUID.randomUUID());
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            Waits.get(producer.send(new ProducerRecord<>(WatchedCluster.GUEST, new byte[1])));
            producer.commitTransaction();
        }
    }

    private void refuseWhatIsNotReady() {
        assertThat(inScript(1, "acl:enforce").output()).contains("lacks authorizer.class.name on nodes=1,2,3");

        Cluster.BROKERS.forEach(id -> watched.write(id, List.of(ENFORCING.getFirst(), "super.users=User:admin")));
        assertThat(inScript(1, "acl:enforce").output()).contains("super.users lacks principal=User:ANONYMOUS");

        Cluster.BROKERS.forEach(id -> watched.write(id, ENFORCING));
        watched.write(3, List.of(ENFORCING.getFirst(), "super.users=User:ANONYMOUS;User:admin"));
        assertThat(inScript(1, "acl:enforce").output()).contains("nodes=1,3 differ in super.users");

        watched.write(3, ENFORCING);
        Finished unconfirmed = inScript(1, "acl:enforce");
        assertThat(unconfirmed.status()).isEqualTo(UNCONFIRMED);
        assertThat(unconfirmed.output()).contains("it cuts off principal=User:guest", "WRITE on topic=guest");
        assertThat(inScript(1, "cluster:restart --dry-run").output()).contains("it cuts off principal=User:guest");
    }

    private void applyTheProposal() throws IOException {
        String proposal = watched.run("acl:propose");
        assertThat(proposal).contains("super.users=User:ANONYMOUS");
        assertThat(proposal.lines().filter(line -> line.contains("User:guest") && line.contains("lists all")))
                .as("the listings of topics and transactions")
                .hasSize(2)
                .allMatch(line -> line.startsWith("  # "));
        assertThat(proposal.lines().filter(line -> line.contains("User:guest") && !line.contains("lists all")))
                .containsExactly(
                        "  - {principal: \"User:guest\", operation: [WRITE], resource: \"topic:guest\"}",
                        "  - {principal: \"User:guest\", operation: [WRITE], resource: \"transactional_id:billing-\","
                                + " prefixed: true}  # review: a prefix for generated names");

        Path file = Files.writeString(directory.resolve("acls.yaml"), proposal);
        Finished applied = watched.cluster.gregor(1, "shell state:apply " + file);
        assertThat(applied.status()).as(applied.output()).isZero();
        assertThat(watched.run("acl:propose")).contains("acls: []", "These ACLs exist already");
    }

    /** Node 2 enforces early, and a further super user comes afterwards. */
    private void enforce() {
        Waits.soon()
                .untilAsserted(
                        () -> assertThat(inScript(2, "config:reload").status()).isZero());
        assertThat(watched.lines(3))
                .map(line -> line.level() + " " + line.command())
                .containsExactly("critical acl:enforce");

        Finished enforced = inScript(1, "acl:enforce");
        assertThat(enforced.status()).as(enforced.output()).isZero();
        assertThat(enforced.output())
                .contains("node=1 enforces", "node=3 enforces", "list all or use a pattern")
                .doesNotContain("node=2");
        assertThat(watched.run("acl:observe")).startsWith("unchanged");
        assertThat(inScript(1, "config:set super.users=User:guest --cluster").output())
                .contains("run gregor reload");

        for (int id : Cluster.BROKERS) {
            watched.write(
                    id,
                    Stream.concat(ENFORCING.stream(), Stream.of("super.users=User:ANONYMOUS;User:admin"))
                            .toList());
            assertThat(inScript(id, "config:reload").status()).isEqualTo(UNCONFIRMED);
            assertThat(inScript(id, "config:reload --yes").status()).isZero();
            assertThat(inScript(id, "acl:test User:admin READ topic:guest").output())
                    .startsWith("allowed");
        }
    }

    private void goBack() {
        watched.write(3, List.of());
        assertThat(watched.cluster
                        .gregor(3, "check " + directory.resolve("3.properties"))
                        .output())
                .contains("authorizer.class.name is missing");
        Finished unconfirmed = inScript(3, "config:reload");
        assertThat(unconfirmed.status()).isEqualTo(UNCONFIRMED);
        assertThat(unconfirmed.output()).contains("allows everything to everyone");

        assertThat(inScript(3, "config:reload --yes").status()).isZero();
        assertThat(inScript(3, "acl:test User:guest READ topic:guest").output()).contains("only observes");
        assertThat(watched.cluster.spec(3).home().resolve("enforcing")).doesNotExist();
        assertThat(watched.cluster
                        .gregor(3, "check " + directory.resolve("3.properties"))
                        .output())
                .doesNotContain("authorizer.class.name is missing");
    }
}
