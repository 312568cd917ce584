package io.gregor.shell;

import io.gregor.shell.internal.Caller;
import io.gregor.shell.internal.Command;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.internal.topic.BrokerCalls;
import io.gregor.shell.internal.topic.Groups;
import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Commands about the groups of the whole cluster. Immutable. */
@Component
public final class GroupCommands implements CommandSet {
    private final ClusterAccess cluster;

    /** Called by Declarative Services. */
    @Activate
    public GroupCommands(@Reference ClusterAccess cluster) {
        this.cluster = cluster;
    }

    @Command(name = "group:list", example = "group:list --sort -lag --top 5")
    @Descriptor("groups of the cluster: type, state, members, coordinator, total lag, topics")
    public Table list(CommandSession session, List<String> filters) {
        return Groups.listTable()
                .filledBy(
                        filters,
                        table -> cluster.with(calls -> groups(calls, session).list(table)));
    }

    @Command(name = "group:lag", example = "group:lag group=billing")
    @Descriptor("the partitions of each group: committed offset, end offset, lag, and the client that reads it")
    public Table lag(CommandSession session, List<String> filters) {
        return Groups.lagTable()
                .filledBy(
                        filters,
                        table -> cluster.with(calls -> groups(calls, session).lag(table)));
    }

    private static Groups groups(BrokerCalls calls, CommandSession session) {
        return new Groups(calls, Caller.of(session).seesGroup());
    }
}
