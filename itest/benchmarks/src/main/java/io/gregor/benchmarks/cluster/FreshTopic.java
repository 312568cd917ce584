package io.gregor.benchmarks.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;

/**
 * The topic of one window of bulk writes. Closing it deletes it with its files, so the next window finds no dirty pages, and the
 * disk does not fill. Retention would do that at other times for each target, and with the CPU time of its nodes. Immutable.
 */
public record FreshTopic(Cluster cluster, String name, List<Cluster.Partition> partitions) implements AutoCloseable {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final long POLL_MS = 20;

    /** Creates the topic, which must not exist. */
    public static FreshTopic of(Cluster cluster, String name, int partitions) throws Exception {
        return new FreshTopic(cluster, name, cluster.topic(name, partitions));
    }

    /**
     * Fills as much page cache as the replicas will take, and frees it. Call it just before the window: a virtual machine's host
     * takes idle pages back, and the first write to such a page costs twice as much.
     */
    public void touchMemory(long windowBytes) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        try (FileChannel file = FileChannel.open(
                cluster.options().path("--dir").resolve("touched"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            for (long left = (windowBytes + windowBytes / 4) * cluster.nodes().size(); left > 0; ) {
                left -= file.write(chunk.clear());
            }
        }
    }

    @Override
    public void close() {
        try (Admin admin = cluster.admin()) {
            admin.deleteTopics(List.of(name))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        for (Node node : cluster.nodes()) {
            Steps.await(
                    "the deletion of topic=" + name + ": node=" + node.home(),
                    POLL_MS,
                    () -> node.partitionDirectories(name).isEmpty());
        }
    }
}
