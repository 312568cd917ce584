package io.gregor.api.cluster;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Work that one broker of the cluster does at a time. Register it as an OSGi service; the brokers that have it compete
 * for its lease. Of two versions on one node, the older one competes until it stops.
 *
 * <p>When the holder's plugin stops, another broker takes over at once. A holder that cannot renew its lease loses it
 * after 10 seconds, and another takes over after 12. A paused process can notice that late, so keep the task's progress
 * with {@link Lease#put}, and pass {@link Lease#epoch} to other systems.
 */
@ConsumerType
public interface ClusterTask {

    /**
     * The name of the task, and of the {@link ClusterState} that holds its lease. It must not block.
     *
     * @return up to 100 lower-case letters, digits and dashes
     */
    String name();

    /**
     * Does the work on a thread of its own, which may block. The node interrupts it when the lease ends, and it must
     * then return. If it returns or throws earlier, the lease runs out, and some broker runs the task again.
     *
     * @param lease this node's hold; {@link ClusterState#read} has all that earlier holders have stored
     * @throws Exception is logged, unless the lease has ended
     */
    void run(Lease lease) throws Exception;

    /** One broker's hold on a task, for one call of {@link ClusterTask#run}. Shared: any thread; nothing blocks. */
    @ProviderType
    interface Lease {

        /**
         * The number of this hold.
         *
         * @return more than that of every earlier one. A new topic of the state begins at the time in milliseconds
         */
        long epoch();

        /**
         * Whether the lease still lasts, by this node's clock.
         *
         * @return false for good once it has ended
         */
        boolean isHeld();

        /**
         * Changes the state of the task's name, like {@link ClusterState#put}. The topic's leader stores nothing once a
         * later epoch has begun.
         *
         * @param key any text that does not begin with {@code __}
         * @param value null removes the key
         * @return fails with ProducerFencedException if the lease ends before the change is confirmed
         */
        CompletionStage<Void> put(String key, @Nullable String value);
    }
}
