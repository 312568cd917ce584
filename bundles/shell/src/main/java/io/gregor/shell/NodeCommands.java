package io.gregor.shell;

import io.gregor.internal.cluster.ClusterView;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.node.Role;
import io.gregor.internal.transport.ListenersOpen;
import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.ByRole;
import io.gregor.shell.internal.DurationText;
import io.gregor.shell.internal.Syntax;
import io.gregor.shell.internal.Table;
import io.gregor.shell.internal.cluster.NodeText;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftManager;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands about this node as a whole and about the nodes of its cluster. Shared: any thread. */
@Component(service = NodeCommands.class, immediate = true)
@ShellScope(
        scope = "node",
        function = {"show", "list"},
        example = {"node:show", "node:list roles~broker"})
public final class NodeCommands {
    private static final Syntax LIST = Syntax.of(NodeCommands.class, "node", "list");

    private final NodeConfig config;
    private final NodeIdentity identity;
    private final String version;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Map.Entry<Map<String, Object>, ListenersOpen>> ready = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable RaftManager<?> raft;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ClusterView cluster;

    /** Called by Declarative Services. */
    @Activate
    public NodeCommands(@Reference NodeConfig config, @Reference NodeIdentity identity, BundleContext bundle) {
        this(config, identity, bundle.getBundle().getVersion().toString());
    }

    NodeCommands(NodeConfig config, NodeIdentity identity, String version) {
        this.config = config;
        this.identity = identity;
        this.version = version;
    }

    @Descriptor("this node: ids, roles, quorum leader, directories, process")
    public String show() {
        RuntimeMXBean process = ManagementFactory.getRuntimeMXBean();
        StringBuilder out = new StringBuilder();
        line(out, "node id", identity.nodeId());
        line(out, "cluster id", identity.clusterId());
        line(out, "roles", roles());
        line(out, "quorum leader", leader());
        line(out, "home", config.home());
        line(out, "log dirs", config.logDirs().stream().map(Path::toString).collect(Collectors.joining(", ")));
        line(out, "metadata log dir", config.metadataLogDir());
        line(out, "up", DurationText.text(process.getUptime()));
        line(out, "process", process.getPid() + ", Java " + process.getSpecVersion());
        line(out, "version", version);
        return out.toString().stripTrailing();
    }

    @Descriptor("the nodes of the cluster: roles, software, version, state")
    @Arguments(Table.FILTERS)
    public String list(String... typed) {
        List<String> filters = LIST.read(typed).from(0);
        RaftManager<?> manager = raft;
        OptionalInt active = manager == null
                ? OptionalInt.empty()
                : manager.client().leaderAndEpoch().leaderId();
        return NodeText.list(present(cluster).statuses().join(), active, filters);
    }

    static ClusterView present(@Nullable ClusterView view) {
        if (view == null) {
            throw new IllegalArgumentException(
                    "other nodes cannot be asked: this node is not ready, see node:show, or bundle=io.gregor.cluster is stopped");
        }
        return view;
    }

    private String roles() {
        Map<String, ListenersOpen> byRole = ByRole.sorted(ready);
        return config.roles().stream()
                .map(Role::property)
                .sorted()
                .map(role -> role + (byRole.containsKey(role) ? " (ready)" : " (not ready)"))
                .collect(Collectors.joining(", "));
    }

    private String leader() {
        RaftManager<?> manager = raft;
        if (manager == null) {
            return "unknown: no Raft client";
        }
        LeaderAndEpoch leader = manager.client().leaderAndEpoch();
        return leader.leaderId().isPresent()
                ? leader.leaderId().getAsInt() + " (epoch " + leader.epoch() + ")"
                : "none (epoch " + leader.epoch() + ")";
    }

    private static void line(StringBuilder out, String name, Object value) {
        out.append(String.format("%-16s  %s%n", name, value));
    }
}
