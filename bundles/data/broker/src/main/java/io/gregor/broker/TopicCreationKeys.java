package io.gregor.broker;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.shared.keys.InternalTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.server.config.ReplicationConfigs;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Warns of a new value that the creation of topics cannot use: the internal topic exists already, or the cluster has too few brokers.
 * Immutable.
 */
@Component(property = "role=broker")
public final class TopicCreationKeys implements NodeReconfigurable {
    private final ServedMetadata metadata;

    /** Called by Declarative Services. */
    @Activate
    public TopicCreationKeys(@Reference(target = "(role=broker)") ServedMetadata metadata) {
        this.metadata = metadata;
    }

    @Override
    public boolean owns(String key) {
        return InternalTopic.createdWith(key).isPresent()
                || key.equals(ReplicationConfigs.DEFAULT_REPLICATION_FACTOR_CONFIG);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        List<String> warnings = new ArrayList<>();
        for (String key : change.isReplay() ? List.<String>of() : new TreeSet<>(change.keys())) {
            Optional<InternalTopic> existing = InternalTopic.createdWith(key)
                    .filter(topic -> metadata.image().topics().getTopic(topic.topic()) != null);
            int brokers = metadata.image().cluster().brokers().size();
            if (existing.isPresent()) {
                warnings.add(existing.get().comesTooLate(key));
            } else if (key.endsWith(".replication.factor")
                    && change.after().values().values().get(key) instanceof Number factor
                    && factor.intValue() > brokers) {
                warnings.add(key + "=" + factor + " needs more brokers than the cluster has (brokers=" + brokers
                        + "), so no topic can be created with it");
            }
        }
        return new PreparedChange() {
            @Override
            public CompletableFuture<String> commit() {
                return CompletableFuture.completedFuture("");
            }

            @Override
            public void undo() {
                // nothing was opened
            }

            @Override
            public List<String> warnings() {
                return warnings;
            }
        };
    }
}
