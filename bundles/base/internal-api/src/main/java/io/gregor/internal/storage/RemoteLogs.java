package io.gregor.internal.storage;

import org.apache.kafka.server.log.remote.storage.RemoteLogManager;

/**
 * The part of this broker's logs that is in remote storage (KIP-405). A service of the storage bundle, registered only
 * with {@code remote.log.storage.system.enable=true}. A component that uses it declares an optional reference named
 * {@code remoteLogs}, which the broker's configuration then makes mandatory. Shared: any thread.
 */
public interface RemoteLogs {
    /** Kafka's remote log manager; its reads run on threads of its own. */
    RemoteLogManager manager();

    /** The current value of {@code remote.fetch.max.wait.ms}. */
    long fetchMaxWaitMs();

    /** The current value of {@code remote.list.offsets.request.timeout.ms}, for requests without a timeout. */
    long listOffsetsTimeoutMs();
}
