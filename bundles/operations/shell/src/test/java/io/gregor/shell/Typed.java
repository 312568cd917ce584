package io.gregor.shell;

import io.gregor.shell.internal.CommandPage;
import io.gregor.shell.internal.CommandSet;
import io.gregor.shell.internal.ParsedArguments;
import io.gregor.shell.internal.Syntax;

/** Parses words for a test that calls a command's method itself. */
final class Typed {
    private Typed() {}

    static ParsedArguments words(CommandSet commands, String function, String... typed) {
        return Syntax.of(CommandPage.of("test", function, "", commands.getClass()))
                .read(typed);
    }
}
