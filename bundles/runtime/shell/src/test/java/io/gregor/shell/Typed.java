package io.gregor.shell;

import io.gregor.internal.shell.CommandSpec;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.CommandSpecs;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.command.Syntax;
import java.util.stream.Stream;

/** Parses words for a test that calls a command's method itself. */
public final class Typed {
    private Typed() {}

    public static Invocation words(CommandSet commands, String function, String... typed) {
        return new Invocation(
                syntax(commands.getClass(), function).read(typed),
                new Caller(System.getProperty("user.name")),
                Invocation.nowhere(),
                Invocation.nowhere());
    }

    public static Syntax syntax(Class<?> commands, String function) {
        return Syntax.of(spec(commands, function));
    }

    public static CommandSpec spec(Class<?> commands, String function) {
        return Stream.of(commands.getMethods())
                .flatMap(method -> CommandSpecs.of(method).stream())
                .filter(spec -> spec.name().endsWith(":" + function))
                .findFirst()
                .orElseThrow();
    }
}
