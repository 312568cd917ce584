package io.gregor.shell;

import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.CommandNames;
import io.gregor.shell.internal.CommandPages;
import io.gregor.shell.internal.RegisteredCommands;
import io.gregor.shell.internal.Suggestions;
import io.gregor.shell.internal.Syntax;
import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Commands about the shell itself. Immutable. */
@Component(service = ShellCommands.class, immediate = true)
@ShellScope(
        scope = "shell",
        function = {"complete", "suggest"},
        example = {"shell:complete li", "shell:suggest -- topic:read ord"})
public final class ShellCommands {
    private static final Syntax SUGGEST = Syntax.of(ShellCommands.class, "shell", "suggest");

    private final CommandPages pages;

    /** Called by Declarative Services. */
    @Activate
    public ShellCommands(BundleContext bundle) {
        this.pages = new RegisteredCommands(bundle);
    }

    @Descriptor("the command names with this prefix, one a line")
    public String complete(CommandSession session, @Descriptor("the first letters") String prefix) {
        return String.join("\n", CommandNames.of(session).startingWith(prefix));
    }

    @Descriptor("command names, one a line, for completion in a terminal")
    public String complete(CommandSession session) {
        return complete(session, "");
    }

    @Descriptor("what the last word of a command can become, one a line: commands, options and names")
    @Arguments("WORD...: the words so far, after --; the last may be empty")
    public @Nullable String suggest(CommandSession session, String... typed) {
        List<String> found =
                new Suggestions(session, pages).of(SUGGEST.read(typed).from(0));
        return found.isEmpty() ? null : String.join("\n", found);
    }
}
