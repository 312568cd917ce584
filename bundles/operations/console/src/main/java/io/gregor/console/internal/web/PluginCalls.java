package io.gregor.console.internal.web;

import io.gregor.api.shell.Panel;
import io.gregor.api.shell.ShellCommand;
import io.gregor.console.internal.access.AllowedCommand;
import io.gregor.console.internal.access.Need;
import io.gregor.console.internal.access.Rights;
import io.gregor.internal.shell.Commands;
import io.gregor.internal.shell.PluginRoutes;
import io.gregor.internal.shell.PluginRoutes.Offered;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes and panels of plugins, which are their commands. Shared: the threads of the HTTP server. */
final class PluginCalls {
    /** Half of the API's threads, so that the console can still remove a plugin whose commands hang. */
    private static final int MAX_RUNNING = 8;

    private final Semaphore running = new Semaphore(MAX_RUNNING);
    private final Supplier<Optional<PluginRoutes>> shell;
    private final Audit audit;

    /** What the page needs to draw a panel. */
    record Shown(String command, String title, List<String> bars, List<String> rates, List<Button> buttons) {}

    record Button(String command, String help, List<String> arguments) {}

    PluginCalls(Supplier<Optional<PluginRoutes>> shell, Audit audit) {
        this.audit = audit;
        this.shell = shell;
    }

    /** A command of Gregor keeps its route also on a node whose role lacks it. */
    List<Offered> offered() {
        return shell.get().map(PluginRoutes::offered).orElse(List.of()).stream()
                .filter(one -> AllowedCommand.ALL.stream()
                        .noneMatch(own -> own.name().equals(one.command().name())))
                .toList();
    }

    List<Offered> offeredTo(Rights rights) {
        return offered().stream()
                .filter(one -> rights.has(allowed(one).need(), false))
                .toList();
    }

    static AllowedCommand allowed(Offered offered) {
        ShellCommand command = offered.command();
        return new AllowedCommand(
                command.name(),
                Need.valueOf(command.console().name()),
                !command.readOnly(),
                options(command),
                command.help());
    }

    static List<String> options(ShellCommand command) {
        return Stream.of(command.arguments())
                .filter(argument -> argument.startsWith("[--"))
                .map(argument -> argument.substring(1).split("[ \\]]", 2)[0])
                .toList();
    }

    /** The panels of these commands, with buttons only for these commands. */
    static List<Shown> panels(List<Offered> commands) {
        List<Shown> panels = new ArrayList<>();
        for (Offered one : commands) {
            Panel panel = one.panel();
            if (panel != null) {
                List<Button> buttons = Stream.of(panel.buttons())
                        .flatMap(name -> commands.stream().map(Offered::command).filter(other -> other.name()
                                .equals(name)))
                        .map(other -> new Button(other.name(), other.help(), List.of(other.arguments())))
                        .toList();
                panels.add(new Shown(
                        one.command().name(), panel.title(), List.of(panel.bars()), List.of(panel.rates()), buttons));
            }
        }
        return panels;
    }

    CommandCalls.Reply run(Offered offered, Call call, Rights rights) throws IOException {
        AllowedCommand command = allowed(offered);
        Function<List<String>, CommandCalls.Reply> run = arguments -> {
            CommandCalls.require(rights, command.need(), command.name());
            return CommandCalls.all(CommandCalls.succeeded(execute(offered, arguments, rights)));
        };
        return command.isChange()
                ? audit.change(command, PublicWords.of(offered.command()), call, rights, run)
                : run.apply(call.parameters("arg"));
    }

    private Commands.Result execute(Offered offered, List<String> arguments, Rights rights) {
        if (!running.tryAcquire()) {
            throw new Refusal(
                    Refusal.UNAVAILABLE, "too many commands of plugins run: limit=" + MAX_RUNNING + ", try again");
        }
        try {
            return shell.get().orElseThrow(CommandCalls::noShell).run(offered.command(), rights, arguments);
        } finally {
            running.release();
        }
    }
}
