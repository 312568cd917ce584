package io.gregor.replication.internal.fetcher;

import java.io.IOException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.server.common.OffsetAndEpoch;

/**
 * The requests that a follower sends to one leader. Each blocks until its response arrives, and throws an IOException
 * if the connection fails. Owned by one fetcher thread.
 */
public interface LeaderEndPoint extends AutoCloseable {
    /** Opens end points. Called by fetcher threads. */
    interface Factory {
        LeaderEndPoint open(Node leader, int fetcherId);
    }

    /** The records in the response are valid until the next fetch. */
    FetchResponseData fetch(FetchRequestData request) throws IOException;

    /** Returns the offset of one of the special timestamps of ListOffsets, or throws the leader's error. */
    OffsetAndEpoch listOffset(TopicPartition partition, int currentLeaderEpoch, long timestamp) throws IOException;

    /** Returns the latest epoch up to this one and its end offset, or throws the leader's error. */
    OffsetAndEpoch endOfEpoch(TopicPartition partition, int currentLeaderEpoch, int epoch) throws IOException;

    /** Makes the request in progress and all later ones fail. Any thread. */
    void initiateClose();

    @Override
    void close();
}
