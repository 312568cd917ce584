import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.shell.*;
import java.util.TreeSet;
import org.osgi.service.component.annotations.Reference;

/** Adds the command fragile:list, and a panel in the console, for the topics that one failed broker can take offline. */
public class FragileTopics implements CommandProvider {
    @Reference
    ClusterMetadata cluster;

    @ShellCommand(
            name = "fragile:list",
            help = "lists the topics that have partitions with fewer than two replicas in sync",
            readOnly = true,
            console = ShellCommand.Access.DESCRIBE)
    @Panel(title = "Fragile topics", bars = "fragile")
    public Rows list(CommandCall call) {
        Rows rows = new Rows("TOPIC", "PARTITIONS", "FRAGILE");
        for (String name : new TreeSet<>(cluster.topicNames())) {
            cluster.topic(name).ifPresent(topic -> {
                long fragile = topic.partitions().stream().filter(one -> one.isr().size() < 2).count();
                if (fragile > 0) rows.add(name, topic.partitions().size(), fragile);
            });
        }
        return rows;
    }
}
