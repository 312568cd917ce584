package io.gregor.metadata.internal;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.network.SocketServerConfigs;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;

/**
 * Gets a new address of this controller into the voter set of a dynamic quorum. Raft does the work: a follower sends
 * UpdateRaftVoter, and a leader writes its address when its epoch begins. Shared: any thread.
 */
public final class VoterAddress implements NodeReconfigurable {
    /** Raft reports no change of the voter set before it is committed, and the commit may need the new port. */
    private static final Executor NEXT_CHECK =
            CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

    private final RaftClient<?> client;
    private final ReplicaKey self;
    private final ListenerName listener;
    private final Endpoints endpoints;
    private final Supplier<VoterSet> voters;

    VoterAddress(
            RaftClient<?> client,
            ReplicaKey self,
            ListenerName listener,
            Endpoints endpoints,
            Supplier<VoterSet> voters) {
        this.client = client;
        this.self = self;
        this.listener = listener;
        this.endpoints = endpoints;
        this.voters = voters;
    }

    /** Call it after the endpoints have changed. A leader with a new address or a new listener resigns. */
    public void changed() {
        LeaderAndEpoch now = client.leaderAndEpoch();
        if (now.isLeader(self.id()) && isOutdated()) {
            client.resign(now.epoch());
        }
    }

    /** Completes when the voter set has the current listeners of this node; fails after the timeout. */
    public CompletableFuture<Void> recorded(long timeoutMs) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        check(done);
        return done.orTimeout(timeoutMs, TimeUnit.MILLISECONDS);
    }

    private void check(CompletableFuture<Void> done) {
        if (!isOutdated()) {
            done.complete(null);
        } else if (!done.isDone()) {
            NEXT_CHECK.execute(() -> check(done));
        }
    }

    private boolean isOutdated() {
        VoterSet now = voters.get();
        return client.kraftVersion().isReconfigSupported()
                && now.isVoter(self)
                && !now.listeners(self.id()).equals(endpoints);
    }

    @Override
    public boolean owns(String key) {
        return key.equals(SocketServerConfigs.LISTENERS_CONFIG)
                || key.equals(SocketServerConfigs.ADVERTISED_LISTENERS_CONFIG);
    }

    /** Only refuses; the listeners themselves apply the change. */
    @Override
    public PreparedChange prepare(ConfigChange change) {
        if (!change.isReplay()
                && client.kraftVersion().isReconfigSupported()
                && voters.get().isOnlyVoter(self)
                && !addressIn(change.before()).equals(addressIn(change.after()))) {
            throw new ConfigException(
                    "listener=" + listener.value() + " cannot change its address: node.id=" + self.id()
                            + " is the only voter, so no other could tell the brokers: add a controller first, or change the"
                            + " files of all nodes and restart");
        }
        return PreparedChange.of(() -> {});
    }

    private List<String> addressIn(NodeConfig config) {
        return config.advertisedListeners(Role.CONTROLLER).stream()
                .filter(endpoint -> ListenerName.normalised(endpoint.listener()).equals(listener))
                .map(endpoint -> endpoint.host() + ":" + endpoint.port())
                .toList();
    }
}
