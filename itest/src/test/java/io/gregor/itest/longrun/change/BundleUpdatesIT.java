package io.gregor.itest.longrun.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.load.Load;
import io.gregor.itest.load.LoadStats;
import io.gregor.itest.load.MixedLoad;
import io.gregor.itest.longrun.ClientLogin;
import io.gregor.itest.longrun.ClientReport;
import io.gregor.itest.longrun.DefaultClients;
import io.gregor.itest.longrun.RunOptions;
import io.gregor.itest.security.SecuredNode;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestStores;
import io.gregor.itest.update.NextRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Owned by the test thread. Replaces each bundle of one node by a build of itself, under load, and prints the table of
 * {@code docs/reference/pauses.md}. Runs only with a choice of rows, such as {@code -Dgregor.it.bundles=all}.
 */
@LongRun(property = BundleUpdatesIT.BUNDLES, inGroup = "all")
class BundleUpdatesIT {
    static final String BUNDLES = "gregor.it.bundles";
    private static final int IDLE_PARTITIONS = 1_000;
    private static final Path TABLE = Path.of("target", "bundle-updates.md");

    private final List<DefaultClients> clients = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<String> table = new ArrayList<>(List.of(
            "| bundle | how | dropped | errors | longest pause: 64 connections | Java / librdkafka / kafkajs |",
            "|---|---|---:|---:|---:|---:|"));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void noClientNoticesANewBundle() throws Exception {
        List<String> bundles = chosen();
        DefaultClients.assertInstalled();
        System.out.println("bundle updates: directory=" + directory);
        NextRelease release = NextRelease.in(directory, "9.0.0");
        try (SecuredNode secured = SecuredNode.start(
                directory.resolve("home"), "gregor.http.listeners=http://127.0.0.1:" + GregorProcess.freePort())) {
            GregorProcess node = secured.process();
            Load.createTopics(node);
            try (Admin admin = Admin.create(secured.clients())) {
                Waits.get(admin.createTopics(List.of(new NewTopic("idle", IDLE_PARTITIONS, (short) 1)))
                        .all());
            }
            startClients(secured);
            try (MixedLoad load = MixedLoad.start(secured)) {
                idle(5);
                measure("no change", load, () -> {
                    idle(2);
                    return "–";
                });
                for (int i = 0; i < bundles.size(); i++) {
                    String bundle = bundles.get(i);
                    release = release.renumbered("9.0." + (i + 1)).changing(List.of(bundle));
                    Path next = release.directory();
                    measure("`" + bundle + "`", load, () -> update(node, next, bundle));
                }
                assertThat(failures).as("the logs are in %s", directory).isEmpty();
                load.finish();
            }
            assertThat(node.loggedErrors()).isEmpty();
        }
    }

    private static List<String> chosen() {
        String name = "(" + String.join("|", NextRelease.ALL) + ")";
        String names = RunOptions.property(
                BUNDLES, "", "all|" + name + "(," + name + ")*", "all, or a list of some of " + NextRelease.ALL);
        return names.equals("all") ? NextRelease.ALL : List.of(names.split(","));
    }

    private void startClients(SecuredNode node) throws IOException {
        Path authority =
                Files.writeString(directory.resolve("authority.pem"), TestStores.pem(TestCertificates.authority()));
        ClientLogin login = new ClientLogin("PLAIN", "alice", SecuredNode.USERS.get("alice"), authority);
        clients.add(new DefaultClients(node.process().bootstrap(), directory));
        clients.add(DefaultClients.besideOverTls("127.0.0.1:" + node.port(SecurityProtocol.SSL), directory, authority));
        clients.add(
                DefaultClients.besideOverSasl("127.0.0.1:" + node.port(SecurityProtocol.SASL_SSL), directory, login));
        try (Admin admin = Admin.create(node.clients())) {
            Waits.get(admin.createTopics(clients.stream()
                            .flatMap(some -> some.topics().stream())
                            .map(topic -> new NewTopic(topic, 3, (short) 1))
                            .toList())
                    .all());
        }
        for (DefaultClients some : clients) {
            some.start();
        }
        clients.forEach(DefaultClients::awaitProgress);
    }

    private void idle(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clients.get(0).awaitProgress();
        }
    }

    /** Returns how the bundle was replaced. */
    private String update(GregorProcess node, Path release, String bundle) {
        Finished reply = GregorProcess.gregor(
                directory, "update", release.toString(), "--for", "500ms", "--home=" + node.home());
        assertThat(reply.status()).as(reply.output()).isZero();
        assertThat(reply.output()).contains("bundles=1 ");
        Matcher row = Pattern.compile("io\\.gregor\\." + bundle + " +(live|short wait)")
                .matcher(reply.output());
        assertThat(row.find()).as(reply.output()).isTrue();
        return row.group(1);
    }

    /** Adds a row. Pauses count only from the change on; drops and errors of the 64 connections also before it. */
    private void measure(String title, MixedLoad load, Supplier<String> change) {
        LoadStats before = load.stats();
        List<Supplier<List<ClientReport>>> measurements =
                clients.stream().map(DefaultClients::measure).toList();
        String how = change.get();
        load.awaitServed();
        LoadStats during = load.stats();
        List<CompletableFuture<List<ClientReport>>> ends =
                measurements.stream().map(Background::supply).toList();
        List<ClientReport> reports =
                ends.stream().flatMap(end -> end.join().stream()).toList();

        long dropped = before.dropped()
                + during.dropped()
                + reports.stream().mapToLong(one -> one.dropped().size()).sum();
        long errors = before.failed()
                + during.failed()
                + reports.stream()
                        .mapToLong(one -> one.errors().size() + one.lost())
                        .sum();
        String row = String.format(
                Locale.ROOT,
                "| %s | %s | %d | %d | %,.0f ms | %s ms |",
                title,
                how,
                dropped,
                errors,
                during.worstMs(),
                pauses(reports));
        table.add(row);
        System.out.printf("%tT %s%n", LocalTime.now(), row);
        if (dropped + errors > 0) {
            failures.add(title + ": " + before.faults() + during.faults()
                    + reports.stream()
                            .map(one -> one + " " + one.dropped() + one.errors())
                            .toList());
        }
    }

    /** For each library, the longest of its three listeners. */
    private static String pauses(List<ClientReport> reports) {
        return DefaultClients.LIBRARIES.stream()
                .map(library -> reports.stream()
                        .filter(report -> report.library().startsWith(library))
                        .mapToLong(report -> report.longestPause().toMillis())
                        .max()
                        .orElseThrow())
                .map(pauseMs -> String.format(Locale.ROOT, "%,d", pauseMs))
                .collect(Collectors.joining(" / "));
    }

    @AfterEach
    void printTable() throws IOException {
        clients.forEach(DefaultClients::close);
        System.out.printf("%n%s%n", String.join("\n", table));
        Files.write(TABLE, table);
    }
}
