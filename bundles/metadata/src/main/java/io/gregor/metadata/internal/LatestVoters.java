package io.gregor.metadata.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;

/**
 * Reads the voter set of Kafka's Raft client. The client's methods only find a voter whose id is known, and its listeners
 * get no record while there is no leader. Immutable.
 */
final class LatestVoters {
    private static final VarHandle STATE = findState();

    private LatestVoters() {}

    /** The last voter set in the local log, committed or not; empty before the client is initialized. Any thread. */
    static VoterSet of(KafkaRaftClient<?> client) {
        var state = (KRaftControlRecordStateMachine) STATE.getVolatile(client);
        return state == null ? VoterSet.empty() : state.lastVoterSet();
    }

    private static VarHandle findState() {
        try {
            return MethodHandles.privateLookupIn(KafkaRaftClient.class, MethodHandles.lookup())
                    .findVarHandle(KafkaRaftClient.class, "partitionState", KRaftControlRecordStateMachine.class);
        } catch (ReflectiveOperationException fault) {
            throw new LinkageError("this version of Kafka has no KafkaRaftClient.partitionState", fault);
        }
    }
}
