package io.gregor.itest.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.cluster.Waits;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.MetadataRequest;

/** Changes keys that Kafka reads only at its start, and tells their values in effect from the responses to requests that change nothing. */
record EverydayKeys(Site site, Changes changes, FileEdits files) implements Subject {
    private static final String PROBE = "probe";
    private static final String AUTO_CREATE = "auto.create.topics.enable";

    /** A key with its default, and with other values that disturb no other subject. */
    private record Key(String name, int ofDefault, List<Integer> values) {
        int at(Node node) {
            return node.layers().value(name) instanceof Integer value ? value : ofDefault;
        }
    }

    private static final Key PARTITIONS = new Key("num.partitions", 1, List.of(2, 3));
    private static final Key FACTOR = new Key("default.replication.factor", 1, List.of(1, 2));
    private static final Key TRANSACTION = new Key("transaction.max.timeout.ms", 900_000, List.of(600_000, 1_200_000));
    private static final Key LEAST_SESSION = new Key("group.min.session.timeout.ms", 6_000, List.of(3_000, 9_000));
    private static final Key MOST_SESSION =
            new Key("group.max.session.timeout.ms", 1_800_000, List.of(900_000, 3_600_000));

    /** Their effect shows only after a fault, so the node is asked for their values. */
    private static final List<Key> UNSEEN = List.of(
            new Key("replica.lag.time.max.ms", 30_000, List.of(20_000, 60_000)),
            new Key("add.partitions.to.txn.retry.backoff.ms", 20, List.of(10, 50)),
            new Key("transaction.state.log.segment.bytes", 104_857_600, List.of(2_097_152, 8_388_608)));

    private static final List<Key> OF_BROKERS = Stream.concat(
                    Stream.of(TRANSACTION, LEAST_SESSION, MOST_SESSION), UNSEEN.stream())
            .toList();

    @Override
    public List<Step> steps() {
        return List.of(
                Step.live(
                        "config:set of a broker's key --cluster",
                        8,
                        node -> store(node, site.dice().pick(OF_BROKERS))),
                Step.live(
                        "config:set of a default of topics --cluster",
                        4,
                        node -> store(
                                node, site.nodes().size() > 1 && site.dice().oneIn(2) ? FACTOR : PARTITIONS)),
                Step.anytime("edit a broker's key in the file", 4, node -> {
                    Key key = site.dice().pick(OF_BROKERS);
                    files.edit(node, key.name(), site.dice().pick(key.values()));
                }),
                Step.live(
                        "delete.topic.enable off and on",
                        1,
                        node -> switchOff(node, "delete.topic.enable", EverydayKeys::refusesDeletions)),
                Step.live(
                        "auto.create.topics.enable off and on",
                        1,
                        node -> switchOff(node, AUTO_CREATE, EverydayKeys::createsNoTopic)));
    }

    private void store(Node node, Key key) {
        ClusterDefaults defaults = new ClusterDefaults(site, changes);
        if (node.layers().cluster().containsKey(key.name()) && site.dice().oneIn(3)) {
            defaults.store(node, "config:unset " + key.name(), key.name(), Layers.UNSET);
        } else {
            int value = site.dice().pick(key.values());
            defaults.store(node, "config:set " + key.name() + "=" + value, key.name(), value);
        }
    }

    /** Other subjects create and delete topics, so a switch is on again when its step ends. */
    private void switchOff(Node node, String key, Predicate<Node> isOff) {
        if (site.down().isPresent()) {
            return;
        }
        node.require("config:set " + key + "=false --cluster");
        site.nodes().forEach(one -> Waits.soon().until(() -> isOff.test(one)));
        node.require("config:unset " + key + " --cluster");
        site.nodes().forEach(one -> Waits.soon().until(() -> !isOff.test(one)));
    }

    private static boolean refusesDeletions(Node node) {
        var deletion = new DeleteTopicsRequestData().setTimeoutMs(10_000).setTopicNames(List.of(PROBE));
        return errors(node, new DeleteTopicsRequest.Builder(deletion)).contains(Errors.TOPIC_DELETION_DISABLED);
    }

    /** If the broker creates the topic all the same, the next check of the defaults finds that the topic exists. */
    private static boolean createsNoTopic(Node node) {
        return shown(node, AUTO_CREATE).equals("false")
                && errors(node, new MetadataRequest.Builder(List.of(PROBE), true))
                        .contains(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private static String shown(Node node, String key) {
        return node.ask("config:show " + key + " -o json").output().replaceFirst("(?s).*?\"value\":\"([^\"]*).*", "$1");
    }

    @Override
    public void check(Node node) {
        checkBound(node, TRANSACTION.at(node), 1, Errors.INVALID_TRANSACTION_TIMEOUT, EverydayKeys::transaction);
        checkBound(node, LEAST_SESSION.at(node), -1, Errors.INVALID_SESSION_TIMEOUT, EverydayKeys::join);
        checkBound(node, MOST_SESSION.at(node), 1, Errors.INVALID_SESSION_TIMEOUT, EverydayKeys::join);
        checkDefaultsOfTopics(node);
        UNSEEN.forEach(key -> assertThat(shown(node, key.name()))
                .as("%s on %s", key.name(), node)
                .isEqualTo(String.valueOf(key.at(node))));
    }

    private static void checkBound(
            Node node, int bound, int beyond, Errors refusal, Function<Integer, AbstractRequest.Builder<?>> request) {
        assertThat(errors(node, request.apply(bound)))
                .as("at %d on %s", bound, node)
                .doesNotContain(refusal);
        assertThat(errors(node, request.apply(bound + beyond)))
                .as("beyond %d on %s", bound, node)
                .contains(refusal);
    }

    /** A plugin that has failed may refuse each new topic. */
    private static void checkDefaultsOfTopics(Node node) {
        var trial = new CreateTopicsRequestData().setValidateOnly(true).setTimeoutMs(10_000);
        trial.topics()
                .add(new CreateTopicsRequestData.CreatableTopic()
                        .setName(PROBE)
                        .setNumPartitions(-1)
                        .setReplicationFactor((short) -1));
        var topic = ((CreateTopicsResponse) call(node, new CreateTopicsRequest.Builder(trial)))
                .data()
                .topics()
                .find(PROBE);
        if (topic.errorCode() != Errors.POLICY_VIOLATION.code()) {
            assertThat(List.of(topic.numPartitions(), (int) topic.replicationFactor()))
                    .as("the defaults of topics on %s: %s", node, topic)
                    .containsExactly(PARTITIONS.at(node), FACTOR.at(node));
        }
    }

    /** No client has asked for a coordinator of transactions, so the request ends after its check. */
    private static AbstractRequest.Builder<?> transaction(int timeoutMs) {
        return new InitProducerIdRequest.Builder(
                new InitProducerIdRequestData().setTransactionalId(PROBE).setTransactionTimeoutMs(timeoutMs));
    }

    /** An unknown member creates no group. */
    private static AbstractRequest.Builder<?> join(int sessionMs) {
        return new JoinGroupRequest.Builder(new JoinGroupRequestData()
                .setGroupId(PROBE)
                .setMemberId(PROBE)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(sessionMs));
    }

    private static Set<Errors> errors(Node node, AbstractRequest.Builder<?> request) {
        return call(node, request).errorCounts().keySet();
    }

    private static AbstractResponse call(Node node, AbstractRequest.Builder<?> request) {
        try (RawClient client = RawClient.connect(node.port())) {
            return client.call(request.build(request.apiKey().latestVersion(false)), 0);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
