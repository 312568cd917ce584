package io.gregor.shell.internal.request;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Need;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.config.ChangeSubmitter;
import io.gregor.shell.internal.config.ConfigEdit;
import io.gregor.shell.internal.config.CurrentSettings;
import io.gregor.shell.internal.config.ListenerChanges;
import io.gregor.shell.internal.listener.ClusterListenerEdit;
import io.gregor.shell.internal.listener.ListenerCluster;
import io.gregor.shell.internal.listener.ListenerEdit;
import io.gregor.shell.internal.output.Details;
import java.util.Map;
import org.apache.kafka.network.SocketServerConfigs;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Changes the number of processors, the network threads. Immutable. */
@Component
public final class ProcessorCountCommands implements CommandSet {
    private static final String KEY = SocketServerConfigs.NUM_NETWORK_THREADS_CONFIG;

    private final ChangeSubmitter changes;
    private final ListenerCluster cluster;

    /** Called by Declarative Services. */
    @Activate
    public ProcessorCountCommands(@Reference ChangeSubmitter changes, @Reference ListenerCluster cluster) {
        this.changes = changes;
        this.cluster = cluster;
    }

    @Command(
            name = "processors:set",
            judged = CommandSpec.Judged.NEVER,
            help = "sets the number of network threads of each listener, or of one; connections stay open",
            arguments = {
                "N: the new number of threads, from half the current number (rounded down) to double; --stepwise goes further",
                "[LISTENER]: only this listener; default: all that have no number of their own",
                "[--cluster]: sets the default of all nodes, if each broker accepts it; for example processors:set 6 --cluster",
                ListenerChanges.SKIP_ANY,
                ChangeSubmitter.STEPWISE + "processors:set 16 --stepwise",
                "[--dry-run]: validates the change without applying it"
            },
            example = "processors:set 6 EXTERNAL",
            console = Need.ALTER_CONFIGS,
            httpOptions = {"--dry-run", "--cluster", "--skip", "--stepwise"},
            auditedWords = CommandSpec.ALL_WORDS)
    @JsonNames(ChangeSubmitter.JSON + " warnings")
    public Details set(Invocation call) {
        String number = String.valueOf(call.positive(0));
        CurrentSettings current = changes.current();
        Scope scope = ListenerChanges.scope(call);
        Map<String, String> count = Map.of(KEY, number);
        ConfigEdit edit = call.find(1)
                .map(name -> scope == Scope.CLUSTER
                        ? new ClusterListenerEdit(
                                        current, name, cluster.brokers(call).reports())
                                .change(count)
                        : new ListenerEdit(current, name).change(count))
                .orElseGet(() -> new ConfigEdit(current, scope).want(KEY, number));
        return changes.resize(call, edit);
    }
}
