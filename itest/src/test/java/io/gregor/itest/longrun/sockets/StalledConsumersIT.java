package io.gregor.itest.longrun.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestStores;
import io.gregor.testkit.Commands;
import io.gregor.testkit.RawClient;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A thousand consumers stop reading, a quarter of them behind a mask. It needs Linux, and a network namespace whose loopback has
 * an MTU of 1,500, because the kernel sizes its buffers by that.
 */
@LongRun(property = "gregor.it.stalled", inGroup = "")
class StalledConsumersIT {
    private static final int CONSUMERS = 1_000;
    private static final int FETCH_BYTES = 4 << 20;
    private static final long BUDGET_BYTES = 64 << 20;

    /** Twice Kafka's size, as Linux reserves it, and the one packet by which a write may pass that. */
    private static final long FIXED_BYTES = 2 * 102_400 + (66 << 10);

    /** Twice the receive buffer of the test's own sockets, which the machine's count includes. */
    private static final long CLIENT_BYTES = 2 * (64 << 10);

    private static final String RECORD = "{\"card\":\"4111\",\"text\":\"" + "x".repeat(2_000) + "\"}";
    private static final SSLContext CONTEXT = TestStores.trusting(TestCertificates.authority());

    private final List<Socket> sockets = new ArrayList<>();
    private final int port = GregorProcess.freePort();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Cluster cluster;

    @AfterEach
    void stop() {
        sockets.forEach(socket -> Utils.closeQuietly(socket, "consumer"));
        Utils.closeQuietly(cluster, "cluster");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdk", "boringssl"})
    void theKernelHoldsNoMoreThanTheBudgetAndNobodyElseIsHarmed(String engine) throws Exception {
        assertThat(NetworkInterface.getByName("lo").getMTU())
                .as("the MTU of lo")
                .isEqualTo(1_500);
        start(engine);
        TopicPartition plain = filled("plain");
        TopicPartition masked = filled("masked");
        run("transform:set masked cards --mask value.card");
        TopicPartition sound = cluster.topics().create("sound", Cluster.BROKERS, "min.insync.replicas=3");
        long machineBefore = machineBytes();

        for (int count = 0; count < CONSUMERS; count++) {
            stall(count % 4 == 0 ? masked : plain, count % 10 == 1);
        }

        List<String> written = new ArrayList<>();
        Waits.soon()
                .during(Duration.ofSeconds(35))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    written.add("record " + written.size());
                    cluster.clients().write(sound, written.subList(written.size() - 1, written.size()), "retries=0");
                });
        long queued = queuedBytes();
        long machine = machineBytes() - machineBefore;
        System.out.printf("engine=%s queuedBytes=%d machineBytes=%d%n", engine, queued, machine);
        assertThat(queued).isBetween(BUDGET_BYTES / 2, BUDGET_BYTES + CONSUMERS * FIXED_BYTES);
        assertThat(machine).isLessThan(BUDGET_BYTES + CONSUMERS * (FIXED_BYTES + CLIENT_BYTES));
        assertThat(cluster.clients().read(sound)).isEqualTo(written);
        assertThat(cluster.clients().read(masked))
                .hasSize(FETCH_BYTES / 2_000)
                .allMatch(value -> value.contains("***"));
        assertThat(cluster.logText(1)).contains("further socket buffers get a fixed size");
        Cluster.BROKERS.forEach(id -> assertThat(cluster.logText(id)).doesNotContain("Shrinking ISR", "] ERROR "));
        assertThat(cluster.topics().state(sound).leaderEpoch()).isZero();
    }

    private void start(String engine) {
        List<String> settings = List.of("gregor.socket.buffers.max.bytes=" + BUDGET_BYTES);
        cluster = new Cluster(directory, Cluster.BROKERS, spec -> new GregorNode(spec.with(settings)));
        cluster.start();
        Cluster.BROKERS.forEach(id -> cluster.shell(id, "plugin:enable transforms"));
        run("listener:add TLS 127.0.0.1:" + port + " --protocol SSL --set gregor.ssl.engine=" + engine
                + " --set ssl.keystore.type=PEM --set ssl.keystore.location="
                + TestCertificates.server().pem(directory.resolve("server.pem")));
    }

    private void run(String command) {
        GregorProcess.Finished finished = cluster.shell(1, command);
        assertThat(finished.status()).as(finished.output()).isZero();
    }

    private TopicPartition filled(String topic) {
        TopicPartition partition = cluster.topics().create(topic, Cluster.BROKERS);
        cluster.clients().write(partition, Collections.nCopies(FETCH_BYTES / 2_000, RECORD));
        return partition;
    }

    /** One that has read quickly before has the largest buffer. The cipher is the quickest without the optimizing compiler. */
    private void stall(TopicPartition partition, boolean readsFirst) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(readsFirst ? 1 << 20 : 64 << 10);
        socket.connect(new InetSocketAddress("127.0.0.1", port));
        SSLSocket tls = (SSLSocket) CONTEXT.getSocketFactory().createSocket(socket, "127.0.0.1", port, true);
        sockets.add(tls); // the JDK closes one that is collected
        tls.setEnabledCipherSuites(new String[] {"TLS_CHACHA20_POLY1305_SHA256"});
        FetchRequest fetch = new FetchRequest(
                new FetchRequestData()
                        .setMaxBytes(FETCH_BYTES)
                        .setTopics(List.of(new FetchRequestData.FetchTopic()
                                .setTopic(partition.topic())
                                .setPartitions(List.of(
                                        new FetchRequestData.FetchPartition().setPartitionMaxBytes(FETCH_BYTES))))),
                (short) 12);
        byte[] frame =
                RawClient.frame(ByteBuffer.wrap(RawClient.bytes(fetch, 0))).array();
        if (readsFirst) {
            tls.getOutputStream().write(frame);
            DataInputStream in = new DataInputStream(tls.getInputStream());
            in.skipNBytes(in.readInt());
            socket.setReceiveBufferSize(64 << 10);
        }
        tls.getOutputStream().write(frame);
    }

    /** What the kernel holds in the send buffers of the listener's connections. */
    private long queuedBytes() {
        return Pattern.compile(",w(\\d+),")
                .matcher(Commands.run(List.of("ss", "-tmn", "sport", "=", ":" + port)))
                .results()
                .mapToLong(queue -> Long.parseLong(queue.group(1)))
                .sum();
    }

    /** The TCP memory of the whole machine. */
    private static long machineBytes() throws IOException {
        return 4096
                * Long.parseLong(Files.readString(Path.of("/proc/net/sockstat"))
                        .replaceFirst("(?s).*TCP:[^\\n]* mem (\\d+).*", "$1"));
    }
}
