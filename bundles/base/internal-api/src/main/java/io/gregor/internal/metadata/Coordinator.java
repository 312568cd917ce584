package io.gregor.internal.metadata;

import java.util.OptionalInt;
import java.util.function.IntSupplier;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;

/** The group, share or transaction coordinator. Called on the metadata loader thread; must not block. */
public interface Coordinator {
    /**
     * Called once, before any other method.
     *
     * @param partitions how many partitions the internal topic has, or will have when it is created
     */
    void startup(IntSupplier partitions);

    /** This broker has become the partition's leader in this epoch. The coordinator loads the partition's state. */
    void onElection(int partition, int leaderEpoch);

    /**
     * This broker no longer leads the partition. The coordinator unloads the partition's state.
     *
     * @param leaderEpoch the new leader's epoch; empty if the replica was removed from this broker, in which case
     *     the coordinator resigns regardless of the epoch
     */
    void onResignation(int partition, OptionalInt leaderEpoch);

    /** Called for each metadata change, after its elections and resignations. */
    default void onMetadataUpdate(MetadataDelta delta, MetadataImage image) {}
}
