package io.gregor.internal.resident.metadata;

import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.KafkaRaftClientDriver;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** The thread that polls the Raft client. It lasts as long as the node, so its class cannot be in the metadata bundle. */
public final class RaftDriver extends KafkaRaftClientDriver<ApiMessageAndVersion> {
    private final Runnable afterPoll;

    /** Does not start the thread. */
    public RaftDriver(
            KafkaRaftClient<ApiMessageAndVersion> client,
            String threadPrefix,
            RaftState.Relays relays,
            LogContext log) {
        super(client, threadPrefix, relays.fatal().proxy(), log);
        this.afterPoll = relays.afterPoll().proxy();
    }

    @Override
    public void doWork() {
        super.doWork();
        afterPoll.run();
    }
}
