package io.gregor.shell.internal.listener;

import static org.apache.kafka.network.SocketServerConfigs.ADVERTISED_LISTENERS_CONFIG;
import static org.apache.kafka.network.SocketServerConfigs.LISTENERS_CONFIG;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.AcceptedProtocols;
import io.gregor.shared.listener.ClusterListener;
import io.gregor.shared.listener.LayoutChange;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.shared.listener.ListenerLists;
import io.gregor.shared.metadata.GregorNodes;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.command.LateServices;
import io.gregor.shell.internal.config.ListenerChanges;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.rollout.TrialTerms;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Connects the commands about listeners to the other brokers. It works on a fenced broker too. Shared: any thread. */
@Component(service = {ListenerCluster.class, ListenerChanges.class})
public final class ListenerCluster implements ListenerChanges {

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Peers peers;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LiveConfig live;

    @Reference(target = "(view=applied)", cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable KRaftMetadataCache metadata;

    /** Returns the brokers for one command, without the brokers that the command's {@code --skip} names. */
    public ListenerBrokers brokers(Invocation call) {
        return new ListenerBrokers(
                LateServices.require(peers, "brokers cannot be asked"),
                GregorNodes.otherBrokers(registered()),
                TrialTerms.skipped(call),
                progress(call));
    }

    /** Refuses a rollback to release 0.5 until only the files secure the controllers' listener, because that release does not take the cluster defaults. */
    public void requireFiles(Invocation call) {
        LiveConfig settings = live;
        if (settings == null) {
            return;
        }
        String name = settings.current().controllerListeners().getFirst().value();
        ClusterListener stored = ClusterListener.of(name, settings.stored(Scope.CLUSTER));
        if (stored.parts().isEmpty()) {
            return;
        }
        List<Integer> outdated = nodes(call).withOutdatedFiles(call.has("--cluster"));
        boolean isMoving =
                stored.protocols().filter(AcceptedProtocols::isMoving).isPresent();
        if (isMoving || !outdated.isEmpty()) {
            throw Replies.refusal("release 0.5 takes the security of listener=" + name + " from the files, and "
                    + (isMoving ? "its change is not finished" : "those of nodes=" + outdated + " lack it")
                    + "; run listener:set " + name + " protocol="
                    + AcceptedProtocols.of(settings.current()).called() + " --cluster, which prints the lines");
        }
        throw Replies.refusal("release 0.5 refuses the stored values of listener=" + name
                + ", which the files have too; run config:unset "
                + stored.parts().keySet().stream()
                        .sorted()
                        .map(part -> ListenerLayoutKeys.ofCluster(name, part))
                        .collect(Collectors.joining(" "))
                + " --cluster");
    }

    /** Whether the deletion of the stored protocol changes nothing on any node. */
    private boolean canLeaveToFiles(Invocation call) {
        ListenerNodes all = nodes(call);
        return !AcceptedProtocols.of(LateServices.require(live, "settings cannot be changed")
                                .current())
                        .isMoving()
                && all.haveCurrentFiles();
    }

    /** Returns all nodes for one command, without the nodes that the command's {@code --skip} names. */
    ListenerNodes nodes(Invocation call) {
        return new ListenerNodes(
                LateServices.require(peers, "nodes cannot be asked"),
                GregorNodes.earlier(registered()),
                TrialTerms.skipped(call),
                progress(call));
    }

    /** Over HTTP, progress would come too late. */
    static PrintStream progress(Invocation call) {
        return call.caller().isOwnUser() ? call.console() : Invocation.nowhere();
    }

    @Override
    public Details change(
            Invocation call,
            Map<String, @Nullable String> first,
            Map<String, @Nullable String> last,
            Supplier<Details> change) {
        String name = LateServices.require(live, "settings cannot be changed")
                .current()
                .controllerListeners()
                .getFirst()
                .value();
        String protocol = ListenerLayoutKeys.ofCluster(name, ListenerLayoutKeys.PROTOCOL);
        if (last.containsKey(protocol) && (last.get(protocol) != null || !canLeaveToFiles(call))) {
            throw Replies.refusal(
                    "the protocol of the controllers changes only in steps: run listener:set " + name
                            + " protocol=PROTOCOL --cluster. Its stored value can be deleted once all files have the lines that this command prints");
        }
        return ClusterListener.names(last.keySet()).contains(name)
                ? nodes(call).change(last, call.has("--dry-run"), change)
                : brokers(call).change(first, last, call.has("--dry-run"), change);
    }

    @Override
    public List<String> warnings(LayoutChange change, NodeConfig file) {
        List<String> warnings = ofOtherBrokers(change, file.nodeId());
        boolean hasReference = file.isProvided(LISTENERS_CONFIG) || file.isProvided(ADVERTISED_LISTENERS_CONFIG);
        for (String name : change.before().lists().differing(change.after().lists())) {
            boolean stays = change.after().lists().entry(name).isPresent();
            if (stays
                    && hasReference
                    && change.after().source(name) == ListenerLayout.Source.NODE
                    && change.after().ofFile().entry(name).isPresent()) {
                warnings.add("listener=" + name
                        + " is stored with its present host, and no longer follows a variable in the file;"
                        + " if the host can change, edit the file instead, or use listener:add --cluster with {host}");
            } else if (!stays
                    && change.scope() == Scope.CLUSTER
                    && name.equals(file.interBrokerListener().value())) {
                warnings.add("listener=" + name
                        + " is the inter-broker listener of the file, so a new broker with such a file"
                        + " is not ready until you run config:set inter.broker.listener.name=NAME there");
            }
        }
        return warnings;
    }

    /** Warns if a change of this node adds a listener that other brokers lack, or removes one that they have. */
    private List<String> ofOtherBrokers(LayoutChange change, int nodeId) {
        ListenerLists before = change.before().lists();
        ListenerLists after = change.after().lists();
        List<String> warnings = new ArrayList<>();
        for (String name : before.differing(after)) {
            boolean isAdded = isForClients(after, name);
            String others = registered().brokers().values().stream()
                    .filter(broker ->
                            broker.id() != nodeId && broker.listeners().containsKey(name) != isAdded)
                    .map(BrokerRegistration::id)
                    .sorted()
                    .map(String::valueOf)
                    .collect(Collectors.joining(","));
            if (change.scope() == Scope.NODE && isAdded != isForClients(before, name) && !others.isEmpty()) {
                warnings.add(
                        isAdded
                                ? "listener=" + name + " is missing on broker=" + others
                                        + ", so its clients cannot reach the"
                                        + " partitions that are led there; listener:add --cluster adds it to all brokers"
                                : "listener=" + name + " stays on broker=" + others
                                        + ", and its clients cannot reach the"
                                        + " partitions that are led here; listener:remove --cluster removes it from all brokers");
            }
        }
        return warnings;
    }

    private static boolean isForClients(ListenerLists lists, String name) {
        return lists.entry(name).isPresent() && !lists.controllers().contains(name);
    }

    private ClusterImage registered() {
        KRaftMetadataCache cache = metadata;
        return cache == null ? ClusterImage.EMPTY : cache.currentImage().cluster();
    }
}
