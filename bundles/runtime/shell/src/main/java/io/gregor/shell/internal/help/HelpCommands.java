package io.gregor.shell.internal.help;

import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandHelp;
import io.gregor.shell.internal.command.CommandNames;
import io.gregor.shell.internal.command.CommandPages;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Invocation;
import org.apache.felix.service.command.CommandSession;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Shows the help of all commands. Immutable. */
@Component
public final class HelpCommands implements CommandSet {
    private final CommandPages pages;

    /** Called by Declarative Services. */
    @Activate
    public HelpCommands(@Reference CommandPages pages) {
        this.pages = pages;
    }

    @Command(
            name = "gregor:help",
            help = "lists all commands with an example each, or explains one",
            arguments = "[COMMAND]: as typed, with or without scope",
            example = "help connection:list",
            readOnly = true)
    public String help(CommandSession gogo, Invocation call) {
        CommandHelp help = new CommandHelp(pages.matching(name -> true));
        return call.find(0)
                .map(command -> help.details(command, CommandNames.of(gogo)))
                .orElseGet(help::overview);
    }
}
