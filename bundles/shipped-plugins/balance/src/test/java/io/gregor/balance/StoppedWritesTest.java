package io.gregor.balance;

import static io.gregor.balance.Simulation.MB;
import static io.gregor.balance.Simulation.MINUTE_MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.gregor.api.shell.CommandCall;
import io.gregor.balance.ModelBroker.Life;
import io.gregor.testing.Fake;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Orders whose copies keep a partition under its min ISR. With the throttle, such a copy would take many minutes. */
class StoppedWritesTest {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final long BYTES = 1_000 * MB;

    private final Simulation simulation = new Simulation();
    private final ModelCluster model = simulation.model;
    private final OrderCommands orders = simulation.orders;

    @BeforeEach
    void fourBrokersThatNeedTwoReplicas() {
        IntStream.range(0, 4).forEach(each -> model.addBroker("", 1));
        model.defaults.put("balance.max.bytes.per.second", "" + MB);
        simulation.admin.minIsr = 2;
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas", "decommission", "balance", "empty", "rebuild"})
    void eachOrderWarnsAndCopiesWithoutAThrottle(String kind) {
        boolean isRebuild = kind.equals("rebuild");
        IntStream.range(0, 4)
                .forEach(each -> model.addPartition("thin", BYTES, isRebuild ? List.of(1, 2) : List.of(1)));
        if (isRebuild) {
            model.brokers.get(1).failedDisks.add("/data/0");
        }

        assertWarned(order(kind, "--dry-run"), "of topics=thin: writes with acks=all fail");
        assertThat(model.defaults).doesNotContainKey(BalanceSettings.ORDER);
        assertWarned(order(kind), MIN_ISR);

        simulation.run(20_000);
        assertThat(simulation.line()).startsWith(kind + " done");
        assertThat(model.throttles()).isEmpty();
    }

    @Test
    void theyGoFirstAndTheOthersKeepTheirThrottle() {
        IntStream.range(0, 8).forEach(each -> model.addPartition("sound", BYTES, List.of(1, 2)));
        ModelPartition thin = model.addPartition("thin", BYTES, List.of(1));

        assertWarned(order("decommission"), "partitions=1 of topics=thin:");

        simulation.run(MINUTE_MS);
        assertThat(simulation.admin.reassigned).startsWith(thin.name);
        assertThat(simulation.line()).contains("moves=1/9");
        assertThat(model.throttles()).anyMatch(one -> one.startsWith("sound="));
        simulation.control.cancel(simulation.call());
        simulation.awaitEnd();
        assertThat(model.throttles()).isEmpty();
    }

    @Test
    void theTopicsValueComesBeforeTheClustersAndThatBeforeTheFiles() {
        simulation.admin.minIsr = 1;
        model.addPartition("plain", BYTES, List.of(1));
        model.addPartition("lax", BYTES, List.of(1));
        model.addPartition("strict", BYTES, List.of(1, 2));
        model.topics.get("lax").settings().put(MIN_ISR, "1");
        model.topics.get("strict").settings().put(MIN_ISR, "3");

        assertWarned(order("decommission", "--dry-run"), "topics=strict:");
        model.defaults.put(MIN_ISR, "2");
        assertWarned(order("decommission", "--dry-run"), "topics=plain,strict:");
    }

    @Test
    void aMoveThatWaitsForItsReceiverIsWarnedOfToo() {
        model.addPartition("thin", BYTES, List.of(1));
        model.brokers.get(4).life = Life.STOPPED;

        assertWarned(orders.replicas(simulation.call("thin", "4", "--dry-run")), "topics=thin:");
    }

    @Test
    void aMoveBetweenDisksStopsNoWrites() {
        model.addBroker("", 2);
        model.addPartition("thin", BYTES, List.of(5));

        assertThat(orders.empty(simulation.call("5", "/data/0", "--dry-run")))
                .containsEntry("moves", 1)
                .containsEntry("warnings", List.of());
    }

    @Test
    void aCommandThatWaitsWarnsBeforeItOrders() {
        model.addPartition("thin", BYTES, List.of(1));
        CommandCall call = simulation.call("thin", "2", "--wait");
        List<String> early = new ArrayList<>();

        orders.replicas(Fake.of(CommandCall.class, (proxy, method, arguments) -> {
            if (method.getName().equals("progress") && !model.defaults.containsKey(BalanceSettings.ORDER)) {
                early.add((String) arguments[0]);
            }
            Object result = method.invoke(call, arguments);
            if (method.getName().equals("changeCluster")) {
                simulation.awaitEnd();
            }
            return result;
        }));

        assertThat(early).anyMatch(line -> line.startsWith("warning: partitions=1 of topics=thin"));
    }

    @Test
    void anUpdateIsNoTimeToStopWrites() {
        model.addPartition("thin", BYTES, List.of(1));
        model.isUpdating = true;

        order("replicas");

        simulation.run(MINUTE_MS);
        assertThat(simulation.admin.reassigned).isEmpty();
    }

    /** The next holder finds a throttled copy that stops writes, as release 0.3.0 leaves it. */
    @Test
    void aThrottledCopyThatStopsWritesLosesOnlyThePluginsEntry() {
        ModelPartition thin = model.addPartition("thin", BYTES, List.of(1));
        Map<String, String> settings = model.topics.get("thin").settings();
        settings.putAll(Map.of(MIN_ISR, "1", Throttles.REPLICAS, "0:99"));
        order("replicas");
        simulation.await(thin::isReassigning);

        settings.remove(MIN_ISR);
        simulation.loseLease();

        simulation.run(15_000);
        assertThat(simulation.line()).startsWith("replicas done");
        assertThat(model.throttles()).containsExactly("thin=0:99");
    }

    @Test
    void theThrottleIsOffOnlyWhileAReplicaIsMissing() {
        ModelPartition one = model.addPartition("sound", 100 * BYTES, List.of(1, 2));
        assertThat(order("decommission")).containsEntry("warnings", List.of());
        simulation.await(one::isReassigning);

        model.brokers.get(2).life = Life.STOPPED;
        simulation.run(10_000);
        assertThat(model.throttles()).noneMatch(entry -> entry.startsWith("sound="));

        model.brokers.get(2).start();
        simulation.run(10_000);
        assertThat(model.throttles()).contains("sound=0:" + one.adding.get(0));
    }

    private Map<String, Object> order(String kind, String... options) {
        return switch (kind) {
            case "replicas" -> orders.replicas(call(options, "thin", "2"));
            case "decommission" -> orders.decommission(call(options, "1"));
            case "empty" -> orders.empty(call(options, "1", "/data/0"));
            case "rebuild" -> orders.rebuild(call(options));
            default -> orders.balance(call(options));
        };
    }

    private CommandCall call(String[] options, String... arguments) {
        return simulation.call(
                Stream.concat(Stream.of(arguments), Stream.of(options)).toArray(String[]::new));
    }

    private static void assertWarned(Map<String, Object> result, String text) {
        assertThat(result.get("warnings"))
                .asInstanceOf(LIST)
                .singleElement(STRING)
                .contains(text);
    }
}
