package io.gregor.api.cluster;

import org.apache.kafka.clients.admin.Admin;
import org.osgi.annotation.versioning.ProviderType;

/** Administers the cluster as the plugin. Shared: any thread. */
@ProviderType
public interface ClusterAdmin {

    /**
     * Kafka's admin client, over the inter-broker listener with its current security. It has the broker's rights, so
     * ask {@link Clients#isAllowed} before you act for a client. {@code toCompletionStage()} turns its futures into
     * what a filter can wait for. Its calls time out after a minute, also before the broker is ready. The first call
     * waits while the client's classes are loaded.
     *
     * <p>All plugins share its thread and its one connection to each broker. So callbacks must not block, and a filter
     * must not wait for it in a request of {@link Topics#CLIENT_ID}.
     *
     * @return a client that stays valid as long as the node runs; closing it does nothing
     */
    Admin admin();
}
