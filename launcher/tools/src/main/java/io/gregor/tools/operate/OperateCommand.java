package io.gregor.tools.operate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.tools.options.CommandLine;
import io.gregor.tools.options.UsageException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** The program behind {@code gregor status}, {@code drain}, {@code reload}, {@code console}, {@code update} and {@code watch}. Owned by the main thread. */
public final class OperateCommand {
    private OperateCommand() {}

    /** Takes a command's name and its arguments. Reads the system properties {@code gregor.home} and {@code gregor.script}. */
    public static void main(String[] args) throws InterruptedException {
        Invocation call = new Invocation(
                Path.of(System.getProperty("gregor.home")),
                Path.of(System.getProperty("gregor.script")),
                new PrintStream(System.out, true, UTF_8),
                new PrintStream(System.err, true, UTF_8),
                Clock.SYSTEM);
        System.exit(run(List.of(args), call));
    }

    static int run(List<String> args, Invocation call) throws InterruptedException {
        Command command = named(args.get(0), call);
        if (CommandLine.asksForHelp(args)) {
            call.out().print(command.usage());
            return 0;
        }
        try {
            return command.run(new CommandLine(args.get(0), args.subList(1, args.size())));
        } catch (UsageException | CommandException refused) {
            call.note(String.valueOf(refused.getMessage()));
            return command.statusAfter(refused);
        } catch (IOException | RuntimeException fault) {
            call.note(fault.toString());
            return command.statusAfter(fault);
        }
    }

    private static Command named(String name, Invocation call) {
        return switch (name) {
            case "status" -> new StatusCommand(call);
            case "drain" -> new DrainCommand(call);
            case "reload" -> new ShellShortcut(call, "config:reload", ShellShortcut.RELOAD_USAGE);
            case "console" -> new ShellShortcut(call, "console:open", ShellShortcut.CONSOLE_USAGE);
            case "update" -> new UpdateCommand(call);
            case "watch" -> new WatchCommand(call);
            default ->
                throw new IllegalArgumentException("command=" + name + " is not in tools/; install the release again");
        };
    }
}
