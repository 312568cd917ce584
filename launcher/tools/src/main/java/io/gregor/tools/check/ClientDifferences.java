package io.gregor.tools.check;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.security.AclHosts;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.server.config.ServerConfigs;

/** What the clients of a node would notice, as far as its configuration and metadata show. Immutable. */
final class ClientDifferences {
    static final String MANUAL = " (docs/reference/differences.md#requests)";

    private ClientDifferences() {}

    static void find(NodeConfig config, MetadataImage image, Findings findings) {
        if (config.roles().size() > 1) {
            findings.differs(
                    "the controller's kafka.network MBeans are in kafka.controller_network where the broker has the same name",
                    "adapt dashboards that show the controller's requests");
        }
        if (!Objects.toString(config.values().getString(ServerConfigs.AUTHORIZER_CLASS_NAME_CONFIG), "")
                .isBlank()) {
            findings.differs(
                    "while the authorizer is not ready, listeners are open with restricted access; Kafka keeps them closed",
                    "do not take an open port for readiness (docs/operate/authorization.md)");
        }
        Set<String> hosts = image.acls().acls().values().stream()
                .map(StandardAcl::host)
                .filter(host -> !AclHosts.canonical(host).equals(host))
                .collect(Collectors.toSet());
        if (!hosts.isEmpty()) {
            findings.differs(
                    "ACLs for the hosts " + Findings.some(hosts)
                            + " match no client, but do once they are created again on Gregor",
                    "review them if a tool applies your ACLs again");
        }
        if (config.roles().contains(Role.BROKER)) {
            partitions(config, image, findings);
            if (image.topics().getTopic(Topic.SHARE_GROUP_STATE_TOPIC_NAME) != null) {
                shareGroups(findings);
            }
            if (image.topics().getTopic(Topic.TRANSACTION_STATE_TOPIC_NAME) != null) {
                transactions(findings);
            }
            findings.differs(
                    "new topics, broker configs and ACLs are confirmed only once they are in effect, and refusals have other texts",
                    "let scripts match error codes" + MANUAL);
        }
    }

    static void shareGroups(Findings findings) {
        findings.differs(
                "share groups are in use: over its quota, a consumer gets its records and is then throttled; Kafka returns none",
                "expect fewer redeliveries" + MANUAL);
    }

    static void transactions(Findings findings) {
        findings.differs(
                "transactions are in use: a quick broker exposes a rare race in Kafka's Java producer, which fails a commit",
                "call flush() before commitTransaction() (docs/reference/apis.md#a-race-in-kafkas-producer)");
    }

    /** The move is a restart, and clients notice it where the other replicas are too few. */
    private static void partitions(NodeConfig config, MetadataImage image, Findings findings) {
        String key = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
        Set<String> paused = new TreeSet<>();
        for (TopicImage topic : image.topics().topicsById().values()) {
            String own = image.configs()
                    .configMapForResource(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                    .get(key);
            int minIsr = own == null ? config.values().getInt(key) : Integer.parseInt(own.strip());
            for (PartitionRegistration partition : topic.partitions().values()) {
                if (partition.isr.length <= minIsr
                        && IntStream.of(partition.isr).anyMatch(id -> id == config.nodeId())) {
                    paused.add(topic.name());
                }
            }
        }
        if (!paused.isEmpty()) {
            findings.warns(
                    "topics have too few in-sync replicas without this node, and take no writes with acks=all while it restarts: "
                            + Findings.some(paused) + "; add replicas or let them catch up, or accept the pause");
        } else if (!image.topics().isEmpty()) {
            findings.fine("no partition falls below min.insync.replicas while this node restarts");
        }
    }
}
