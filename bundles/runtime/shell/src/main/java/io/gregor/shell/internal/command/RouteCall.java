package io.gregor.shell.internal.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Commands;
import io.gregor.shared.text.PrintableStream;
import io.gregor.shell.internal.output.Json;
import io.gregor.shell.internal.output.Output;
import io.gregor.shell.internal.output.StatusException;
import io.gregor.shell.internal.output.Table;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Runs a command for a user of the console, without Gogo. Owned by the thread of the request.
 *
 * @param checked the declaration that the console has checked the user against
 */
public record RouteCall(CommandSpec checked, Caller caller) {
    /** Returns the JSON that the caller may see. The progress of the shell's own commands is among the notes. */
    public Commands.Result run(DeclaredCommand command, List<String> words) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = 1;
        Printed printed = new Printed("", 0);
        try (PrintStream notes = PrintableStream.ofMessages(errors)) {
            try {
                printed = print(command, words, notes);
                status = 0;
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                notes.println("the console stops");
            } catch (Exception failed) {
                status = status(failed);
                if (status == StatusException.UNCONFIRMED
                        && StatusException.kindOf(failed) != StatusException.Kind.DENIED) {
                    printed = new Printed("", status);
                }
                notes.println(CommandRunner.message(failed));
            }
        }
        return new Commands.Result(
                status, printed.json(), errors.toString(UTF_8).strip(), printed.status());
    }

    private record Printed(String json, int status) {}

    private Printed print(DeclaredCommand command, List<String> words, PrintStream notes) throws Exception {
        OutputOptions form = new OutputOptions(command.page(), List.copyOf(words));
        Output output =
                (Output) Objects.requireNonNull(command.body().run(current -> parse(current, form, notes), null));
        boolean isGuarded = false;
        if (output instanceof Table table && table.isList() && !checked.isOfPlugin() && !caller.seesAll()) {
            new VisibleRows(caller).hideRowsAndCells(table);
            isGuarded = true;
        }
        form.arrange(output);
        String json = Json.of(output);
        (isGuarded ? VisibleRows.notes(checked, output.notes()) : output.notes()).forEach(notes::println);
        return new Printed(json, output.status());
    }

    private Invocation parse(CommandSpec current, OutputOptions form, PrintStream notes) {
        if (checked.console() != current.console() || checked.readOnly() != current.readOnly()) {
            throw new IllegalArgumentException("command=" + current.name() + " has just been replaced: try again");
        }
        String[] typed = form.others().stream().map(String::valueOf).toArray(String[]::new);
        return new Invocation(
                Syntax.of(current).read(typed),
                caller,
                Invocation.nowhere(),
                current.isOfPlugin() ? Invocation.nowhere() : notes);
    }

    private int status(Exception failed) {
        if (checked.isOfPlugin() && failed.getCause() instanceof AuthorizationException) {
            return Commands.DENIED;
        }
        return StatusException.statusOf(failed);
    }
}
