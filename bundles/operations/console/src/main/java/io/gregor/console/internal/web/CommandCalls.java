package io.gregor.console.internal.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.gregor.console.internal.access.AllowedCommand;
import io.gregor.console.internal.access.Need;
import io.gregor.console.internal.access.OwnersSettings;
import io.gregor.console.internal.access.Rights;
import io.gregor.console.internal.access.Users;
import io.gregor.console.internal.access.VisibleRows;
import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.shell.Commands;
import io.gregor.internal.shell.PluginRoutes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs a shell command for a user who may, and returns the part of its JSON that they may see. Shared: the threads of the HTTP server. */
final class CommandCalls {
    /** What the journal names as the source of a change. */
    static final String SOURCE = "console";

    private static final String UNDO = "change:undo";
    private static final int MISUSED = 2;
    private static final int LARGE_TABLES_AT_ONCE = 2;
    private static final long WAIT_S = 20;

    /** For the tables of topics and groups, each of which may take a part of the heap. */
    private final Semaphore largeTables = new Semaphore(LARGE_TABLES_AT_ONCE, true);

    private final Supplier<Optional<Commands>> commands;
    private final Users users;
    private final Audit audit;

    /** What a command has printed, and its notes, such as which node did not answer. */
    record Reply(Object result, List<String> notes) {}

    CommandCalls(Supplier<Optional<Commands>> commands, Users users, Audit audit) {
        this.audit = audit;
        this.commands = commands;
        this.users = users;
    }

    Reply run(AllowedCommand command, Call call, Rights rights) throws IOException {
        if (!command.isChange()) {
            List<String> arguments = call.parameters("arg");
            check(command, arguments, rights);
            return command.need() == Need.LOGIN || command.need() == Need.NAMED
                    ? largeTable(command, arguments, rights)
                    : visible(command, execute(command, arguments, rights), rights);
        }
        return audit.change(command, PublicWords.of(command), call, rights, arguments -> {
            check(command, arguments, rights);
            return all(execute(command, arguments, rights));
        });
    }

    private Reply largeTable(AllowedCommand command, List<String> arguments, Rights rights) throws IOException {
        try {
            if (!largeTables.tryAcquire(WAIT_S, TimeUnit.SECONDS)) {
                throw new Refusal(Refusal.UNAVAILABLE, "other tables of topics or groups are being made: try again");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the console stops");
        }
        try {
            return visible(command, execute(command, arguments, rights), rights);
        } finally {
            largeTables.release();
        }
    }

    static void require(Rights rights, Need need, String what) {
        if (!rights.has(need, true)) {
            throw new Refusal(
                    Refusal.FORBIDDEN,
                    "not allowed to principal=" + rights.user().who() + ": " + what + " needs " + need.text());
        }
    }

    static List<String> arguments(JsonNode body) {
        JsonNode given = body.path("arguments");
        if (!(given.isArray() || given.isMissingNode()) || !given.valueStream().allMatch(JsonNode::isTextual)) {
            throw new Refusal(Refusal.MALFORMED, "arguments must be an array of texts");
        }
        return given.valueStream().map(JsonNode::textValue).toList();
    }

    private static void check(AllowedCommand command, List<String> arguments, Rights rights) {
        require(rights, command.need(), command.name());
        command.foreignOption(arguments).ifPresent(option -> {
            throw new Refusal(
                    Refusal.MALFORMED,
                    "unknown option=" + option + "; over HTTP, " + command.name() + " takes " + command.options());
        });
        if (command.need() == Need.LOGIN && !rights.seesAll() && !arguments.isEmpty()) {
            throw new Refusal(
                    Refusal.FORBIDDEN,
                    command.name() + " takes no arguments from a user under ACLs, because a filter would reveal hidden"
                            + " cells: filter its result");
        }
        // The words of a record are no settings, whatever they look like.
        if (command.isChange() && !command.name().equals("topic:write")) {
            OwnersSettings.firstIn(arguments).ifPresent(key -> require(rights, Need.OWNER, "key=" + key));
        }
    }

    /** The words of an undo do not name its keys, so the owner's keys are looked for again. */
    private void checkChange(AllowedCommand command, Proposal change, Rights rights) {
        if (command.name().equals(UNDO)) {
            OwnersSettings.firstIn(change.values()).ifPresent(key -> require(rights, Need.OWNER, "key=" + key));
        }
        users.needingAlter(change).ifPresent(key -> require(rights, Need.ALTER, "this change of key=" + key));
    }

    private Commands.Result execute(AllowedCommand command, List<String> arguments, Rights rights) {
        List<String> words = new ArrayList<>(List.of(command.name(), "-o", "json"));
        words.addAll(arguments);
        List<Refusal> refusals = new ArrayList<>();
        Consumer<Proposal> check = change -> {
            try {
                checkChange(command, change, rights);
            } catch (Refusal refusal) {
                refusals.add(refusal);
                throw new IllegalArgumentException(refusal.getMessage(), refusal);
            }
        };
        Commands.Result result = commands.get()
                .orElseThrow(CommandCalls::noShell)
                .run(rights.user().who(), SOURCE, words, rights, check);
        if (!refusals.isEmpty()) {
            throw refusals.get(0);
        }
        if (result.status() != 0 && rights.wasDenied()) {
            throw new Refusal(Refusal.FORBIDDEN, result.errors().strip());
        }
        return succeeded(result);
    }

    static Refusal noShell() {
        return new Refusal(Refusal.UNAVAILABLE, "the shell does not run: the node starts or stops");
    }

    static Commands.Result succeeded(Commands.Result result) {
        if (result.status() == PluginRoutes.DENIED) {
            throw new Refusal(Refusal.FORBIDDEN, result.errors());
        }
        if (result.status() != 0) {
            throw new Refusal(
                    result.status() == MISUSED ? Refusal.MALFORMED : Refusal.FAILED,
                    result.errors().strip());
        }
        return result;
    }

    static Reply all(Commands.Result result) {
        return new Reply(
                new RawValue(result.output().strip()), result.errors().lines().toList());
    }

    /** The notes of a table may name any topic, so a user under ACLs gets only those about listeners or one topic. */
    private static Reply visible(AllowedCommand command, Commands.Result result, Rights rights) throws IOException {
        if (!rights.seesAll() && Call.JSON.readTree(result.output()) instanceof ArrayNode rows) {
            boolean isHarmless = command.name().equals("listener:list")
                    || (command.need() == Need.NAMED && command.name().startsWith("topic:"));
            List<String> notes = result.errors()
                    .lines()
                    .map(note -> isHarmless ? note : withoutNames(note))
                    .distinct()
                    .toList();
            return new Reply(new VisibleRows(rights).of(rows), notes);
        }
        return all(result);
    }

    private static String withoutNames(String note) {
        return note.startsWith(Commands.ROWS_LEFT_OUT)
                ? Commands.ROWS_LEFT_OUT
                : "this may be incomplete, for example because a broker is down; the node's own user sees the reason";
    }
}
