package io.gregor.shell.internal.status;

import io.gregor.internal.status.Condition;
import io.gregor.internal.storage.DirectoryRow;
import io.gregor.shared.metadata.Recovery;
import io.gregor.shared.text.Printable;
import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.PartitionRegistration;

/** Judges what {@code gregor recover} has left to do. Immutable. */
final class RecoveryRules {
    private static final String CHECK = "recovery";
    private static final String STRAY = "-\\d+\\.\\w+-stray";
    private static final int MOST_NAMES = 10;

    private RecoveryRules() {}

    /** Names the brokers without which partitions get no first leader. */
    static Optional<Condition> waiting(MetadataImage image) {
        if (!Recovery.isBehind(image)) {
            return Optional.empty();
        }
        List<PartitionRegistration> waiting = image.topics().topicsById().values().stream()
                .flatMap(topic -> topic.partitions().values().stream())
                .filter(Recovery::waits)
                .toList();
        List<Integer> absent = waiting.stream()
                .flatMapToInt(partition -> IntStream.of(partition.replicas))
                .distinct()
                .filter(id -> image.cluster().brokers().containsKey(id)
                        && image.cluster().broker(id).fenced())
                .sorted()
                .boxed()
                .toList();
        return absent.isEmpty()
                ? Optional.empty()
                : Optional.of(Condition.of(
                        Condition.Level.CRITICAL,
                        CHECK,
                        "",
                        "partitions wait for brokers=" + absent
                                + " since gregor recover, because those may have the last"
                                + " records; start them, or see in their status why they do not join;"
                                + " unregister only a broker that is gone for good",
                        "replica:list state=offline"));
    }

    /** Names the topics whose logs a broker has set aside, because the recovered metadata does not know them. It reads the disks. */
    static Optional<Condition> setAside(MetadataImage image, List<DirectoryRow> directories) {
        if (!Recovery.isBehind(image)) {
            return Optional.empty();
        }
        List<String> topics = directories.stream()
                .filter(row -> !DiskRules.isFailed(row))
                .flatMap(row -> Stream.of(Objects.requireNonNullElse(new File(row.path()).list(), new String[0])))
                .filter(name -> name.matches(".+" + STRAY))
                .map(name -> name.replaceFirst(STRAY + "$", ""))
                .filter(topic -> !topic.equals(Topic.CLUSTER_METADATA_TOPIC_NAME))
                .distinct()
                .sorted()
                .toList();
        return topics.isEmpty()
                ? Optional.empty()
                : Optional.of(Condition.of(
                        Condition.Level.WARNING,
                        CHECK,
                        "",
                        "logs of topics=" + Printable.firstOf(topics, MOST_NAMES, ",") + " are set aside, and no client"
                                + " reads them; save what you need from the folders that end in -stray, and delete those",
                        "log-dir:list"));
    }
}
