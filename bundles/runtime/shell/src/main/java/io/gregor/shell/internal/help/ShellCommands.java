package io.gregor.shell.internal.help;

import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandNames;
import io.gregor.shell.internal.command.CommandPages;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Invocation;
import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Commands about the shell itself. Immutable. */
@Component
public final class ShellCommands implements CommandSet {
    private final CommandPages pages;

    /** Called by Declarative Services. */
    @Activate
    public ShellCommands(@Reference CommandPages pages) {
        this.pages = pages;
    }

    @Command(
            name = "shell:complete",
            help = "lists the names of commands, one per line",
            arguments = "[PREFIX]: only the names that begin with it",
            example = "shell:complete li",
            readOnly = true)
    public String complete(CommandSession gogo, Invocation call) {
        return String.join("\n", CommandNames.of(gogo).startingWith(call.find(0).orElse("")));
    }

    @Command(
            name = "shell:suggest",
            help = "lists the completions of the last word of a command line, one per line",
            arguments = "WORD...: the words so far, after --; the last may be empty",
            example = "shell:suggest -- topic:read ord",
            readOnly = true)
    public @Nullable String suggest(CommandSession gogo, Invocation call) {
        List<String> found = new Suggestions(gogo, pages).of(call.from(0));
        return found.isEmpty() ? null : String.join("\n", found);
    }
}
