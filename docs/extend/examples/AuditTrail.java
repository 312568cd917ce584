package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.cluster.Topics;
import io.gregor.api.events.NodeEvent;
import io.gregor.api.events.NodeEventListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Appends the node's changes, logins and console commands to the topic {@code audit}. Immutable. */
@Component
public final class AuditTrail implements NodeEventListener {
    private final Topics topics;

    @Activate
    public AuditTrail(@Reference Topics topics) {
        this.topics = topics;
    }

    @Override
    public void onEvents(List<NodeEvent> events) throws Exception {
        List<Future<?>> appends = new ArrayList<>();
        for (NodeEvent event : events) {
            byte[] key = String.valueOf(event.nodeId()).getBytes(UTF_8);
            var record = new ProducerRecord<>("audit", key, event.json().getBytes(UTF_8));
            appends.add(topics.append(record).toCompletableFuture());
        }
        for (Future<?> append : appends) {
            append.get(); // if this throws, the node passes the events again
        }
    }
}
