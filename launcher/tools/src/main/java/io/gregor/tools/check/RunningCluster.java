package io.gregor.tools.check;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.node.internal.config.Settings;
import io.gregor.shared.fault.Causes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Asks the running cluster which kinds of clients it has. Sends only requests that describe or list. Immutable. */
final class RunningCluster {
    private RunningCluster() {}

    /**
     * Asks through this address.
     *
     * @param clusterId that of the node's directories; empty if it is not known
     * @param node null if its settings cannot be read
     */
    static void ask(
            String address,
            @Nullable Path commandConfig,
            String clusterId,
            @Nullable NodeConfig node,
            Launch launch,
            Findings findings) {
        Map<String, Object> properties = new HashMap<>();
        if (commandConfig != null) {
            Settings client = Settings.read(commandConfig, List.of());
            findings.hide(client.secrets());
            client.assignments().forEach(line -> properties.put(line.key(), line.valueInKafka()));
        }
        properties.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        properties.putIfAbsent(AdminClientConfig.CLIENT_ID_CONFIG, "gregor-check");
        Object timeoutMs = properties.computeIfAbsent(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, key -> "15000");
        properties.putIfAbsent(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, timeoutMs);
        String subject = "clients: --bootstrap-server=" + address;
        try (Admin admin = Admin.create(properties)) {
            String found = admin.describeCluster().clusterId().get();
            if (clusterId.isEmpty() || clusterId.equals(found)) {
                clients(admin, node, launch, findings);
            } else {
                findings.failed(
                        subject + " has cluster.id=" + found + ", and this node has " + clusterId,
                        "name a broker of this node's cluster");
            }
        } catch (ExecutionException | KafkaException fault) {
            Throwable cause = Causes.root(fault);
            // What Kafka quotes from a JAAS configuration may be part of a password.
            findings.failed(
                    subject + " cannot be asked: " + findings.reason(cause).replaceAll("'[^']*'", "'...'"),
                    "name a running broker; a listener with TLS or SASL needs --command-config");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            findings.failed(subject + " was interrupted", "check again");
        }
    }

    private static void clients(Admin admin, @Nullable NodeConfig node, Launch launch, Findings findings)
            throws ExecutionException, InterruptedException {
        Map<GroupType, List<String>> groups = new TreeMap<>();
        Collection<GroupListing> listed = admin.listGroups().all().get();
        listed.forEach(
                group -> groups.computeIfAbsent(group.type().orElse(GroupType.CLASSIC), type -> new ArrayList<>())
                        .add(group.groupId()));
        groups.forEach((type, ids) -> {
            if (type == GroupType.UNKNOWN) {
                findings.stops(
                        "groups have a type that Gregor does not know: " + Findings.some(ids),
                        "delete them, or stay with Kafka");
            } else {
                findings.fine("groups of type " + type + " are served: " + Findings.some(ids));
            }
        });
        if (groups.containsKey(GroupType.SHARE)) {
            ClientDifferences.shareGroups(findings);
        }
        List<String> producers = admin.listTransactions().all().get().stream()
                .map(TransactionListing::transactionalId)
                .toList();
        if (!producers.isEmpty()) {
            findings.fine("transactional producers are served: " + Findings.some(producers));
            ClientDifferences.transactions(findings);
        } else if (groups.isEmpty()) {
            findings.fine("the cluster shows this user no groups and no transactional producers");
        }
        if (node != null && node.roles().contains(Role.BROKER)) {
            ClientState.ask(admin, node.nodeId(), listed, producers.size(), findings)
                    .compare(node.values(), launch, findings);
        }
    }
}
