package io.gregor.shell.internal.request;

import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Need;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.config.ChangeSubmitter;
import io.gregor.shell.internal.config.ConfigEdit;
import io.gregor.shell.internal.config.ListenerChanges;
import io.gregor.shell.internal.output.Details;
import org.apache.kafka.server.config.ServerConfigs;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Changes the number of handler threads. Immutable. */
@Component
public final class HandlerThreadCommands implements CommandSet {
    private final ChangeSubmitter changes;

    /** Called by Declarative Services. */
    @Activate
    public HandlerThreadCommands(@Reference ChangeSubmitter changes) {
        this.changes = changes;
    }

    @Command(
            name = "handlers:threads",
            judged = CommandSpec.Judged.NEVER,
            help = "sets the number of handler threads of each role; requests in flight finish",
            arguments = {
                "N: the new number of threads, from half the current number (rounded down) to double; --stepwise goes further",
                "[--cluster]: sets the default of all nodes, if each broker accepts it; for example handlers:threads 16 --cluster",
                ListenerChanges.SKIP_ANY,
                ChangeSubmitter.STEPWISE + "handlers:threads 64 --stepwise",
                "[--dry-run]: validates the change without applying it"
            },
            example = "handlers:threads 16",
            console = Need.ALTER_CONFIGS,
            httpOptions = {"--dry-run", "--cluster", "--skip", "--stepwise"},
            auditedWords = CommandSpec.ALL_WORDS)
    @JsonNames(ChangeSubmitter.JSON + " warnings")
    public Details threads(Invocation call) {
        ConfigEdit edit = new ConfigEdit(changes.current(), ListenerChanges.scope(call))
                .want(ServerConfigs.NUM_IO_THREADS_CONFIG, String.valueOf(call.positive(0)));
        return changes.resize(call, edit);
    }
}
