package io.gregor.shell;

import io.gregor.internal.replication.PartitionStatus;
import io.gregor.internal.replication.ReplicationView;
import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.ParsedArguments;
import io.gregor.shell.internal.Syntax;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.internal.replica.PartitionText;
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
@Component(service = ReplicaCommands.class, immediate = true)
@ShellScope(
        scope = "replica",
        function = {"list", "show"},
        example = {"replica:list --problems", "replica:show orders-0"})
public final class ReplicaCommands {
    private static final Syntax LIST = Syntax.of(ReplicaCommands.class, "replica", "list");
    private static final Syntax SHOW = Syntax.of(ReplicaCommands.class, "replica", "show");
    private static final Pattern PARTITION = Pattern.compile("(.+)-(\\d{1,9})");

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ReplicationView view;

    @Descriptor("partitions of the cluster: leader, ISR, and which replica is out of sync, since when and why")
    @Arguments({Table.FILTERS, "[--problems]: only partitions that are offline, under-min-isr or under-replicated"})
    public Table list(String... typed) {
        ParsedArguments words = LIST.read(typed);
        return PartitionText.list(require(view).partitions(), words.from(0), words.has("--problems"));
    }

    @Descriptor("the replicas of one partition: role, rack, end offset, lag, size and log directory")
    @Arguments("PARTITION: the topic, a hyphen and the number of the partition")
    public Details show(String... typed) {
        String name = SHOW.read(typed).word(0);
        Matcher parts = PARTITION.matcher(name);
        if (!parts.matches()) {
            throw new IllegalArgumentException("partition=" + name + " must be TOPIC-NUMBER, such as orders-0");
        }
        ReplicationView.Report<PartitionStatus> report =
                require(view).partition(new TopicPartition(parts.group(1), Integer.parseInt(parts.group(2))));
        if (report.rows().isEmpty()) {
            throw new IllegalArgumentException("unknown partition=" + name + ", replica:list shows all");
        }
        return PartitionText.show(report.rows().get(0), report.unanswered());
    }

    static ReplicationView require(@Nullable ReplicationView view) {
        if (view == null) {
            throw new IllegalArgumentException(
                    "no replicas: this node has no broker that is ready, run the command on a broker");
        }
        return view;
    }
}
