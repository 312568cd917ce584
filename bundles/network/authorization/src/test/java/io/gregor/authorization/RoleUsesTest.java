package io.gregor.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gregor.internal.outcome.UsedRights;
import io.gregor.shared.payload.JsonPayload;
import io.gregor.testing.FakeRequest;
import io.gregor.testing.ManualTime;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class RoleUsesTest {

    private static final RequestContext CLIENT = FakeRequest.context(ApiKeys.PRODUCE, 9, "PLAINTEXT");

    private final ManualTime time = new ManualTime();
    private final RoleUses used = new RoleUses(time, () -> {});

    private void write(String topic) {
        used.note(CLIENT, AclOperation.WRITE, ResourceType.TOPIC, topic);
    }

    @Test
    void everyOperationOnEveryTypeIsRememberedWithItsLastUse() {
        long firstMs = time.milliseconds();
        for (int round = 0; round < 2; round++) {
            time.advanceMs(round * 5_000L);
            for (AclOperation operation : AclOperation.values()) {
                Stream.of(ResourceType.values()).forEach(type -> used.note(CLIENT, operation, type, "name"));
            }
        }

        assertThat(used.memory().uses())
                .hasSize(AclOperation.values().length * ResourceType.values().length)
                .allMatch(use -> use.principal().equals("User:ANONYMOUS")
                        && use.firstMs() == firstMs
                        && use.lastMs() == firstMs + 5_000);
        assertThat(used.memory().fullMs()).isZero();
    }

    @Test
    void aRestartKeepsTheUsesAndSinceWhenTheyAreKnown() {
        write("orders");
        time.advanceMs(60_000);
        RoleUses restarted = new RoleUses(time, () -> {});

        restarted.restore(JsonPayload.read(JsonPayload.write(used.memory()), UsedRights.Memory.class));

        assertThat(restarted.memory()).isEqualTo(used.memory());
    }

    @Test
    void aFloodPushesNobodyOutLeavesItsPrefixAndIsForgottenInTime() {
        write("nightly");
        IntStream.range(0, 100_000).forEach(i -> write("flood-" + i));

        RoleUses restarted = new RoleUses(time, () -> {});
        restarted.restore(used.memory());
        assertThat(restarted.memory().uses())
                .containsExactlyInAnyOrderElementsOf(used.memory().uses())
                .hasSize(RoleUses.MOST_OF_ONE + 1)
                .map(UsedRights.Use::name)
                .contains("nightly", "flood-*");
        assertThat(used.memory().fullMs()).isZero();

        time.advanceMs(UsedRights.KEPT_MS + 1);
        write("new");
        assertThat(used.memory().uses()).hasSize(1);
    }

    @Test
    void aFullMemorySaysThatItLacksUses() {
        for (AclOperation operation : AclOperation.values()) {
            for (int i = 0; i < RoleUses.MOST_OF_ONE; i++) {
                used.note(CLIENT, operation, ResourceType.TOPIC, "topic-" + i);
                used.note(CLIENT, operation, ResourceType.GROUP, "group-" + i);
            }
        }

        assertThat(used.memory().uses()).hasSize(RoleUses.MOST);
        assertThat(used.memory().lacksUses(time.milliseconds())).isTrue();
    }

    private void writeFrom(String address, String topic) {
        used.note(
                new RequestContext(
                        CLIENT.header,
                        CLIENT.connectionId,
                        InetAddress.ofLiteral(address),
                        CLIENT.principal,
                        CLIENT.listenerName,
                        CLIENT.securityProtocol,
                        CLIENT.clientInformation,
                        false),
                AclOperation.WRITE,
                ResourceType.TOPIC,
                topic);
    }

    @Test
    void eachHostOfAUseIsRememberedUntilItsOwnTimeIsOver() {
        writeFrom("10.0.0.1", "orders");
        time.advanceMs(UsedRights.KEPT_MS);
        writeFrom("10.0.0.2", "orders");
        assertThat(used.memory().uses()).map(UsedRights.Use::address).containsExactly("10.0.0.1", "10.0.0.2");

        time.advanceMs(UsedRights.KEPT_MS);
        writeFrom("10.0.0.2", "orders");
        assertThat(used.memory().uses()).map(UsedRights.Use::address).containsExactly("10.0.0.2");
    }

    @Test
    void manyHostsShareOneEntryAcrossARestartAndPushNoRightOut() {
        for (int topic = 0; topic < RoleUses.MOST_OF_ONE - 1; topic++) {
            for (int host = 0; host < 100; host++) {
                writeFrom("10.0.0." + host, "topic-" + topic);
            }
        }
        write("nightly");
        RoleUses restarted = new RoleUses(time, () -> {});
        restarted.restore(used.memory());

        assertThat(used.memory().uses())
                .filteredOn(use -> use.name().equals("topic-0"))
                .hasSize(RoleUses.MOST_HOSTS + 1);
        assertThat(restarted.memory().uses())
                .hasSizeLessThan(RoleUses.MOST + 2 * RoleUses.MOST_OF_ONE)
                .anyMatch(use -> use.name().equals("nightly"))
                .filteredOn(use -> use.address().equals(UsedRights.Use.FURTHER_HOSTS))
                .hasSize(RoleUses.MOST_OF_ONE - 1);
        assertThat(restarted.memory().fullMs()).isZero();
    }

    @Test
    void aKnownUseAllocatesNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        write("orders");
        long beforeBytes = threads.getCurrentThreadAllocatedBytes();

        for (int i = 0; i < 100_000; i++) {
            time.advanceMs(1);
            write("orders");
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes).isLessThan(100_000);
    }
}
