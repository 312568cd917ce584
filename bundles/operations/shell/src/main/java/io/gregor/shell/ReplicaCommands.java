package io.gregor.shell;

import io.gregor.internal.replication.LogVerifier;
import io.gregor.internal.replication.PartitionStatus;
import io.gregor.internal.replication.ReplicationView;
import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.Command;
import io.gregor.shell.internal.ParsedArguments;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.internal.replica.PartitionText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.felix.service.command.Descriptor;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands about the replicas of the whole cluster. Shared: any thread. */
@Component
public final class ReplicaCommands implements CommandSet {
    private static final Pattern PARTITION = Pattern.compile("(.+)-(\\d{1,9})");

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ReplicationView view;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LogVerifier verifier;

    @Command(name = "replica:list", example = "replica:list --problems")
    @Descriptor("partitions of the cluster: leader, ISR, and which replica is out of sync, since when and why")
    @Arguments({
        Table.FILTERS,
        "[--problems]: only what is offline, under-min-isr, under-replicated, incomplete, damaged or uncleanable"
    })
    public Table list(ParsedArguments words) {
        return PartitionText.list(require(view).partitions(), words.from(0), words.has("--problems"));
    }

    @Command(name = "replica:show", example = "replica:show orders-0")
    @Descriptor("the replicas of one partition: role, rack, end offset, lag, size and log directory")
    @Arguments("PARTITION: the topic, a hyphen and the number of the partition")
    public Details show(ParsedArguments words) {
        String name = words.word(0);
        TopicPartition partition = parse(name);
        ReplicationView.Report<PartitionStatus> report = require(view).partition(partition);
        if (report.rows().isEmpty()) {
            throw new IllegalArgumentException("unknown partition=" + name + ", replica:list shows all");
        }
        return PartitionText.show(report.rows().get(0), report.unanswered());
    }

    @Command(name = "replica:verify", example = "replica:verify orders-0")
    @Descriptor("reads this broker's logs and checks every batch; damage is healed from another replica")
    @Arguments("[PARTITION]: the topic, a hyphen and the number of the partition; without it, all on this broker")
    public Table verify(ParsedArguments words) {
        Optional<TopicPartition> only = words.find(0).map(ReplicaCommands::parse);
        List<LogVerifier.Verified> logs;
        try {
            logs = require(verifier)
                    .verify(partition -> only.map(partition::equals).orElse(true));
        } catch (InterruptedException late) {
            Thread.currentThread().interrupt();
            throw new IllegalArgumentException(
                    "the broker continues to read; logs/server.log has a line for each verified log,"
                            + " and replica:list --problems shows damage",
                    late);
        }
        if (logs.isEmpty() && only.isPresent()) {
            throw new IllegalArgumentException("partition=" + only.get()
                    + " has no online replica on this broker, replica:list shows its brokers");
        }
        return PartitionText.verified(logs);
    }

    private static TopicPartition parse(String name) {
        Matcher parts = PARTITION.matcher(name);
        if (!parts.matches()) {
            throw new IllegalArgumentException("partition=" + name + " must be TOPIC-NUMBER, such as orders-0");
        }
        return new TopicPartition(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    static <T> T require(@Nullable T service) {
        if (service == null) {
            throw new IllegalArgumentException(
                    "no replicas: this node has no broker that is ready, run the command on a broker");
        }
        return service;
    }
}
