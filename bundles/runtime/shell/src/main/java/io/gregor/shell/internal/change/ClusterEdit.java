package io.gregor.shell.internal.change;

import io.gregor.shell.internal.brokers.BrokerCalls;
import io.gregor.shell.internal.output.Details;
import java.util.List;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.image.MetadataImage;

/** A planned change of ACLs, quotas or a topic, which the {@link ClusterEditor} makes. Immutable. */
public interface ClusterEdit {
    /** What it changes; empty if the cluster is like that already. */
    Subjects subjects();

    /** What clients may see afterwards that a filter has kept from them. */
    default List<String> uncovered() {
        return List.of();
    }

    /**
     * Stores the change through this broker, or only validates it.
     *
     * @throws IllegalArgumentException if nothing is stored
     */
    Stored send(BrokerCalls calls, int brokerId, boolean isDryRun);

    /** Whether this node has the stored subjects, or later values of them. */
    boolean isSeen(Subjects stored, MetadataImage image);

    /** Returns the command's output. The number is {@link Subjects#NONE} if nothing was recorded. */
    Details result(long number, boolean isDryRun);

    /**
     * What the cluster has accepted. Immutable.
     *
     * @param rest why the other subjects are refused, as an authorizer may do
     */
    record Stored(Subjects subjects, ApiError rest) {
        public Stored(Subjects all) {
            this(all, ApiError.NONE);
        }
    }
}
