package io.gregor.itest.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.Quick;
import io.gregor.itest.SharedNode;
import io.gregor.itest.plugins.filters.ClosedTopicsFilter;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** A filter that is written for names also stops clients that send topic ids, on the broker and on the controller. */
@Quick
class FiltersSeeTopicNamesIT {
    @Test
    void clientsThatSendIdsDoNotPass() throws Exception {
        try (GregorProcess node = SharedNode.borrow();
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", node.bootstrap()),
                        new StringSerializer(),
                        new StringSerializer())) {
            CreateTopicsResult created = admin.createTopics(
                    List.of(new NewTopic("open", 1, (short) 1), new NewTopic("closed", 1, (short) 1)));
            Uuid open = created.topicId("open").get();
            Uuid closed = created.topicId("closed").get();

            PluginJar.named("io.gregor.itest.closed", "1.0.0")
                    .imports(
                            "io.gregor.api",
                            "org.apache.kafka.common.message",
                            "org.apache.kafka.common.protocol",
                            "org.apache.kafka.common.requests",
                            "org.osgi.framework")
                    .activator(ClosedTopicsFilter.class)
                    .writeTo(node.home().resolve("deploy/closed.jar"));

            await().atMost(GregorProcess.READY_LIMIT)
                    .until(() -> fetch(node, closed).contains(Errors.POLICY_VIOLATION));
            producer.send(new ProducerRecord<>("open", "a")).get();
            assertThat(fetch(node, open)).containsOnly(Errors.NONE);
            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>("closed", "a")).get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
            admin.deleteTopics(TopicCollection.ofTopicIds(List.of(open))).all().get();
            assertThatThrownBy(() -> admin.deleteTopics(TopicCollection.ofTopicIds(List.of(closed)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
        }
    }

    private static Set<Errors> fetch(GregorProcess node, Uuid topic) throws IOException {
        FetchRequestData data = new FetchRequestData()
                .setTopics(List.of(new FetchTopic().setTopicId(topic).setPartitions(List.of(new FetchPartition()))));
        try (RawClient client = RawClient.connect(node.port())) {
            return client.call(new FetchRequest(data, ApiKeys.FETCH.latestVersion()), 1)
                    .errorCounts()
                    .keySet();
        }
    }
}
