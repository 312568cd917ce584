package io.gregor.shell.internal.command;

import io.gregor.api.shell.Panel;
import io.gregor.api.shell.Rows;
import io.gregor.api.shell.ShellCommand;
import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.CommandSpec.Prints;
import io.gregor.internal.shell.Need;
import io.gregor.shell.internal.output.Output;
import io.gregor.shell.internal.output.Table;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the declaration of a command from either annotation. Immutable. */
public final class CommandSpecs {
    private CommandSpecs() {}

    /** Returns the command that a method declares, if any. */
    public static Optional<CommandSpec> of(Method method) {
        return Optional.ofNullable(method.getAnnotation(Command.class))
                .map(command -> of(command, method))
                .or(() -> Optional.ofNullable(method.getAnnotation(ShellCommand.class))
                        .map(command -> of(command, method)));
    }

    private static CommandSpec of(Command command, Method method) {
        List<String> options = new ArrayList<>(List.of(command.httpOptions()));
        if (command.readOnly()
                && method.getReturnType() == Table.class
                && !command.name().endsWith(":show")) {
            options.addAll(List.of("--sort", "--top"));
        }
        return new CommandSpec(
                command.name(),
                command.help(),
                List.of(command.arguments()),
                command.example(),
                command.details(),
                prints(method),
                command.readOnly(),
                command.console(),
                List.copyOf(options),
                command.auditedWords(),
                false,
                null);
    }

    private static CommandSpec of(ShellCommand command, Method method) {
        List<String> arguments = new ArrayList<>(List.of(command.arguments()));
        List<String> options = options(arguments);
        boolean isTable = method.getReturnType() == Rows.class;
        boolean beginsWithName = !arguments.isEmpty() && arguments.get(0).matches("(?s)(TOPIC|GROUP):.*");
        if (command.readOnly() && isTable && options.size() == arguments.size()) {
            arguments.add(0, Table.FILTERS);
        }
        return new CommandSpec(
                command.name(),
                command.help(),
                List.copyOf(arguments),
                command.example().isEmpty() ? command.name() : command.example(),
                "",
                isTable ? Prints.TABLE : Prints.DETAILS,
                command.readOnly(),
                Need.valueOf(command.console().name()),
                options,
                beginsWithName ? 1 : 0,
                true,
                method.getAnnotation(Panel.class));
    }

    /** Returns the names of the options among declared arguments. */
    public static List<String> options(List<String> arguments) {
        return arguments.stream()
                .filter(argument -> argument.startsWith("[--"))
                .map(argument -> argument.substring(1).split("[ \\]]", 2)[0])
                .toList();
    }

    static Prints prints(Method method) {
        Class<?> type = method.getReturnType();
        if (type == Table.class || type == Output.class) {
            return Prints.TABLE;
        }
        return Output.class.isAssignableFrom(type) ? Prints.DETAILS : Prints.TEXT;
    }
}
