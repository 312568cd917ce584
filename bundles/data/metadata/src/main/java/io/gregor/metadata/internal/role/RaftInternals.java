package io.gregor.metadata.internal.role;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.apache.kafka.raft.FollowerState;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;

/** Reaches state of Kafka's Raft client that it has no public method for. Immutable. */
public final class RaftInternals {
    private static final VarHandle STATE =
            field(KafkaRaftClient.class, "partitionState", KRaftControlRecordStateMachine.class);
    private static final VarHandle QUORUM = field(KafkaRaftClient.class, "quorum", QuorumState.class);
    private static final VarHandle FETCHED = field(FollowerState.class, "hasFetchedFromLeader", boolean.class);

    private RaftInternals() {}

    /**
     * The last voter set in the local log, committed or not; empty before the client is initialized. The client's methods
     * only find a voter whose id is known, and its listeners get no record while there is no leader. Any thread.
     */
    public static VoterSet voters(KafkaRaftClient<?> client) {
        var state = (KRaftControlRecordStateMachine) STATE.getVolatile(client);
        return state == null ? VoterSet.empty() : state.lastVoterSet();
    }

    /** The role of an initialized client in the quorum. Only for the thread that polls it. */
    public static QuorumState quorum(KafkaRaftClient<?> client) {
        return (QuorumState) QUORUM.getVolatile(client);
    }

    /** Whether the follower rejects pre-votes, because its leader has answered a fetch. Only for the Raft thread. */
    static boolean hasFetched(FollowerState follower) {
        return (boolean) FETCHED.get(follower);
    }

    /** Lets the follower grant pre-votes until its leader answers again. Only for the Raft thread. */
    static void forgetFetch(FollowerState follower) {
        FETCHED.set(follower, false);
    }

    private static VarHandle field(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException fault) {
            throw new LinkageError("this version of Kafka has no " + owner.getSimpleName() + "." + name, fault);
        }
    }
}
