package io.gregor.shell;

import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.Caller;
import io.gregor.shell.internal.Syntax;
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
@Component(service = GroupCommands.class, immediate = true)
@ShellScope(
        scope = "group",
        function = {"list", "lag"},
        example = {"group:list --sort -lag --top 5", "group:lag group=billing"})
public final class GroupCommands {
    private static final Syntax LIST = Syntax.of(GroupCommands.class, "group", "list");
    private static final Syntax LAG = Syntax.of(GroupCommands.class, "group", "lag");

    private final ClusterAccess cluster;

    /** Called by Declarative Services. */
    @Activate
    public GroupCommands(@Reference ClusterAccess cluster) {
        this.cluster = cluster;
    }

    @Descriptor("groups of the cluster: type, state, members, coordinator, total lag, topics")
    @Arguments(Table.FILTERS)
    public Table list(CommandSession session, String... typed) {
        List<String> filters = LIST.read(typed).from(0);
        return Groups.listTable()
                .filledBy(
                        filters,
                        table -> cluster.with(calls -> groups(calls, session).list(table)));
    }

    @Descriptor("the partitions of each group: committed offset, end offset, lag, and the client that reads it")
    @Arguments(Table.FILTERS)
    public Table lag(CommandSession session, String... typed) {
        List<String> filters = LAG.read(typed).from(0);
        return Groups.lagTable()
                .filledBy(
                        filters,
                        table -> cluster.with(calls -> groups(calls, session).lag(table)));
    }

    private static Groups groups(BrokerCalls calls, CommandSession session) {
        return new Groups(calls, Caller.of(session).seesGroup());
    }
}
