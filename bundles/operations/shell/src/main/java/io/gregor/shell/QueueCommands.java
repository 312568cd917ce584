package io.gregor.shell;

import io.gregor.internal.dispatch.DispatchView;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.ByRole;
import io.gregor.shell.internal.Command;
import io.gregor.shell.internal.CommandSet;
import io.gregor.shell.internal.output.Table;
import java.util.List;
import java.util.Map;
import org.apache.felix.service.command.Descriptor;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands about the request channels. Shared: any thread. */
@Component
public final class QueueCommands implements CommandSet {
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Map.Entry<Map<String, Object>, DispatchView>> dispatchers = List.of();

    @Command(name = "queue:show", example = "queue:show")
    @Descriptor("shows each request queue with its waiting requests, and how many handler threads are busy")
    @JsonNames("queues{role waiting capacity handlerThreads busy}")
    public Table show() {
        Table table = new Table("ROLE", "WAITING", "CAPACITY", "HANDLER-THREADS", "BUSY");
        ByRole.sorted(dispatchers)
                .forEach((role, dispatch) -> table.add(
                        role,
                        dispatch.queueDepth(),
                        dispatch.queueCapacity(),
                        dispatch.handlerThreads(),
                        dispatch.busyHandlerThreads()));
        return table.inField("queues");
    }
}
