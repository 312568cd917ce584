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
import io.gregor.shell.internal.listener.ListenerEdit;
import io.gregor.shell.internal.output.Details;
import org.apache.kafka.network.SocketServerConfigs;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Changes the number of processors, the network threads. Immutable. */
@Component
public final class ProcessorCountCommands implements CommandSet {
    private final ChangeSubmitter changes;

    /** Called by Declarative Services. */
    @Activate
    public ProcessorCountCommands(@Reference ChangeSubmitter changes) {
        this.changes = changes;
    }

    @Command(
            name = "processors:set",
            help = "sets the number of network threads of each listener, or of one; connections stay open",
            arguments = {
                "N: the new number of threads, from half the current number (rounded down) to double; --stepwise goes further",
                "[LISTENER]: only this listener; default: all that have no number of their own",
                ChangeSubmitter.STEPWISE + "processors:set 16 --stepwise",
                "[--dry-run]: validates the change without applying it"
            },
            example = "processors:set 6 EXTERNAL",
            console = Need.ALTER_CONFIGS,
            httpOptions = "--dry-run",
            auditedWords = CommandSpec.ALL_WORDS)
    @JsonNames(ChangeSubmitter.JSON)
    public Details set(Invocation call) {
        String number = String.valueOf(call.positive(0));
        CurrentSettings current = changes.current();
        ConfigEdit edit = call.find(1)
                .map(name -> new ListenerEdit(current, name).processors(number))
                .orElseGet(() -> new ConfigEdit(current, Scope.NODE)
                        .want(SocketServerConfigs.NUM_NETWORK_THREADS_CONFIG, number));
        return changes.apply(call, edit);
    }
}
