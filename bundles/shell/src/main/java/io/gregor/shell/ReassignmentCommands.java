package io.gregor.shell;

import io.gregor.internal.replication.ReplicationView;
import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.Syntax;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.internal.replica.ReassignmentText;
import java.util.List;
import org.apache.felix.service.command.Descriptor;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands about the reassignments of the whole cluster. Shared: any thread. */
@Component(service = ReassignmentCommands.class, immediate = true)
@ShellScope(scope = "reassignment", function = "list", example = "reassignment:list topic=orders")
public final class ReassignmentCommands {
    private static final Syntax LIST = Syntax.of(ReassignmentCommands.class, "reassignment", "list");

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ReplicationView view;

    @Descriptor("replicas that move between brokers: progress, rate, time left, and what limits them")
    @Arguments(Table.FILTERS)
    public Table list(String... typed) {
        List<String> filters = LIST.read(typed).from(0);
        return ReassignmentText.list(ReplicaCommands.require(view).reassignments(), filters);
    }
}
