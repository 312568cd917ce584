package io.gregor.console.internal.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.gregor.console.internal.access.Rights;
import io.gregor.console.internal.access.Users;
import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Commands;
import io.gregor.internal.shell.Invoker;
import io.gregor.internal.shell.Need;
import io.gregor.shared.admin.OwnersSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;

/** Runs a command of the shell or of a plugin for a user who may. Shared: the threads of the HTTP server. */
final class CommandCalls {

    private static final String UNDO = "change:undo";
    private static final String EXPORT = "state:export";
    private static final int MISUSED = 2;
    private static final int LARGE_TABLES_AT_ONCE = 2;
    private static final int FILES_AT_ONCE = 2;
    private static final long WAIT_S = 20;

    /** As long as a file waits for another one in the shell. */
    private static final long FILE_WAIT_S = 60;

    /** Half of the API's threads, so that the console can still remove a plugin whose commands hang. */
    private static final int OF_PLUGINS_AT_ONCE = 8;

    /** The shell takes each later word as a value. */
    private static final String END_OF_OPTIONS = "--";

    /** Whatever the shell might take for an option. */
    private static final Pattern OPTION = Pattern.compile("\\p{Pd}\\D");

    private final Semaphore ofPlugins = new Semaphore(OF_PLUGINS_AT_ONCE);

    /** For the tables of topics and groups, each of which may take a part of the heap. */
    private final Semaphore largeTables = new Semaphore(LARGE_TABLES_AT_ONCE, true);

    private final Semaphore files = new Semaphore(FILES_AT_ONCE, true);
    private final Heartbeats heartbeats = new Heartbeats(System::nanoTime);
    private final Supplier<Optional<Commands>> commands;
    private final Users users;
    private final Audit audit;

    /** The shell's own commands, which keep their routes while it is stopped or updated. */
    private volatile List<CommandSpec> ofShell = List.of();

    /**
     * What a command has printed, and its notes, such as which node did not answer.
     *
     * @param status the exit status that it has in the shell; left out if that is 0
     */
    record Reply(
            Object result,
            List<String> notes,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int status) {}

    CommandCalls(Supplier<Optional<Commands>> commands, Users users, Audit audit) {
        this.audit = audit;
        this.commands = commands;
        this.users = users;
    }

    /** Returns the commands that have a route. */
    List<CommandSpec> all() {
        Optional<List<CommandSpec>> now = commands.get().map(Commands::specs);
        now.ifPresent(
                all -> ofShell = all.stream().filter(one -> !one.isOfPlugin()).toList());
        return now.orElse(ofShell);
    }

    List<CommandSpec> offeredTo(Rights rights) {
        List<Need> held =
                Stream.of(Need.values()).filter(need -> rights.has(need, false)).toList();
        return all().stream().filter(one -> held.contains(one.console())).toList();
    }

    Reply run(CommandSpec command, Call call, Rights rights) throws IOException {
        if (command.takesFile()) {
            return runWithFile(command, call, rights);
        }
        Function<List<String>, Reply> run =
                arguments -> admitted(command, arguments, rights, () -> execute(command, arguments, rights, rights));
        return command.readOnly()
                ? run.apply(call.parameters("arg"))
                : audit.change(command, call, rights, () -> arguments(call.body()), run);
    }

    /** The turn comes before the body is unpacked, because a file may take a part of the heap. */
    private Reply runWithFile(CommandSpec command, Call call, Rights rights) throws IOException {
        take(files, FILE_WAIT_S, "other files are being compared or applied: try again");
        try (Heartbeats.Client client = heartbeats.watch(call.sessionKey())) {
            Invoker user = new FileUser(rights, call, client);
            return audit.change(
                    command,
                    call,
                    rights,
                    () -> arguments(call.body(CommandSpec.CONTENT_LIMIT_BYTES)),
                    arguments -> admitted(command, arguments, rights, () -> execute(command, arguments, rights, user)));
        } finally {
            files.release();
        }
    }

    /** Runs a command if its route accepts the user and the arguments. */
    private <T> T admitted(CommandSpec command, List<String> arguments, Rights rights, Supplier<T> run) {
        requireAccepted(command, arguments, rights);
        Optional<Semaphore> turn = takeTurn(command);
        try {
            return run.get();
        } finally {
            turn.ifPresent(Semaphore::release);
        }
    }

    private static void requireAccepted(CommandSpec command, List<String> arguments, Rights rights) {
        require(rights, command.console(), command.name());
        if (!command.isOfPlugin()) {
            check(command, arguments, rights);
        }
    }

    /** Notes that a client is still there. */
    void hear(Call call) {
        heartbeats.hear(call.sessionKey());
    }

    /** The user of a command that runs other commands. Owned by the thread of the request. */
    private final class FileUser implements Invoker {
        private final Rights rights;
        private final Call call;
        private final Heartbeats.Client client;

        FileUser(Rights rights, Call call, Heartbeats.Client client) {
            this.rights = rights;
            this.call = call;
            this.client = client;
        }

        /** A client that is interrupted logs out, and one that is killed falls silent. */
        private void requireClient() {
            if (users.sessions().find(call.sessionKey()).isEmpty()) {
                throw new Refusal(Refusal.FORBIDDEN, "not allowed to go on, because the session has ended").inCommand();
            }
            if (client.isSilent() && call.header(Heartbeats.HEADER).isPresent()) {
                throw new Refusal(
                                Refusal.FORBIDDEN,
                                "not allowed to go on, because the client has been silent for seconds="
                                        + Heartbeats.LIMIT.toSeconds())
                        .inCommand();
            }
        }

        @Override
        public Consumer<Boolean> admit(CommandSpec command, List<String> words) {
            requireClient();
            try {
                requireAccepted(command, words, rights);
            } catch (Refusal refusal) {
                audit.report(command, call, rights, words, Audit.outcome(refusal));
                throw refusal.inCommand();
            }
            return isDone -> audit.report(command, call, rights, words, isDone ? Errors.NONE : Errors.INVALID_REQUEST);
        }

        @Override
        public <T> T throughRoute(CommandSpec command, List<String> words, Supplier<T> run) {
            requireClient();
            try {
                return audit.change(command, call, rights, () -> words, same -> admitted(command, words, rights, run));
            } catch (Refusal refusal) {
                throw refusal.inCommand();
            } catch (IOException failed) {
                throw new IllegalArgumentException(failed.getMessage(), failed);
            }
        }

        @Override
        public String who() {
            return rights.who();
        }

        @Override
        public Optional<RequestContext> clusterUser() {
            return rights.clusterUser();
        }

        @Override
        public boolean isAllowed(AclOperation operation, ResourceType type, String name, boolean isLogged) {
            return rights.isAllowed(operation, type, name, isLogged);
        }

        @Override
        public boolean seesAll() {
            return rights.seesAll();
        }
    }

    /** Takes a permit if the number of such calls is limited, and returns where to give it back. */
    private Optional<Semaphore> takeTurn(CommandSpec command) {
        if (command.isOfPlugin()) {
            return Optional.of(take(
                    ofPlugins, 0, "too many commands of plugins run: limit=" + OF_PLUGINS_AT_ONCE + ", try again"));
        }
        return command.readOnly() && (command.console() == Need.LOGIN || command.console() == Need.NAMED)
                ? Optional.of(take(largeTables, WAIT_S, "other tables of topics or groups are being made: try again"))
                : Optional.empty();
    }

    private static Semaphore take(Semaphore permits, long waitS, String refusal) {
        try {
            if (permits.tryAcquire(waitS, TimeUnit.SECONDS)) {
                return permits;
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        throw new Refusal(Refusal.UNAVAILABLE, refusal);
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

    private static void check(CommandSpec command, List<String> arguments, Rights rights) {
        foreignOption(command, arguments).ifPresent(option -> {
            throw new Refusal(
                    Refusal.MALFORMED,
                    "unknown option=" + option + "; over HTTP, " + command.name() + " takes " + command.httpOptions());
        });
        if (command.takesFile()) {
            return; // each of its steps is checked
        }
        // An export chooses by its prefix among what the user may see.
        if (command.console() == Need.LOGIN
                && !rights.seesAll()
                && !arguments.isEmpty()
                && !command.name().equals(EXPORT)) {
            throw new Refusal(
                    Refusal.FORBIDDEN,
                    command.name() + " takes no arguments from a user under ACLs, because a filter would reveal hidden"
                            + " cells: filter its result");
        }
        // The words of a record are no settings, whatever they look like.
        if (!command.readOnly() && !command.name().equals("topic:write")) {
            OwnersSettings.firstIn(arguments).ifPresent(key -> require(rights, Need.OWNER, "key=" + key));
        }
    }

    private static Optional<String> foreignOption(CommandSpec command, List<String> words) {
        return words.stream()
                .takeWhile(word -> !word.equals(END_OF_OPTIONS))
                .filter(word -> OPTION.matcher(word).lookingAt())
                .map(word -> word.split("=", 2)[0])
                .filter(option -> !command.httpOptions().contains(option))
                .findFirst();
    }

    /** The words of an undo do not name its keys, so the owner's keys are looked for again. */
    private void checkChange(CommandSpec command, Proposal change, Rights rights) {
        if (command.name().equals(UNDO)) {
            OwnersSettings.firstIn(change.values()).ifPresent(key -> require(rights, Need.OWNER, "key=" + key));
        }
        users.needingAlter(change).ifPresent(key -> require(rights, Need.ALTER, "this change of key=" + key));
    }

    private Reply execute(CommandSpec command, List<String> arguments, Rights rights, Invoker user) {
        List<Refusal> refusals = new ArrayList<>();
        Consumer<Proposal> check = change -> {
            try {
                checkChange(command, change, rights);
            } catch (Refusal refusal) {
                refusals.add(refusal);
                throw refusal.inCommand();
            }
        };
        Commands.Result result =
                commands.get().orElseThrow(CommandCalls::noShell).run(command, user, arguments, check);
        if (!refusals.isEmpty() && !command.takesFile()) {
            throw refusals.get(0);
        }
        Commands.Unconfirmed unconfirmed = result.unconfirmed();
        if (unconfirmed != null) {
            throw new Refusal(
                    Refusal.FORBIDDEN,
                    result.errors(),
                    Map.of(
                            "status",
                            result.status(),
                            "warnings",
                            unconfirmed.warnings(),
                            "losses",
                            unconfirmed.losses(),
                            "confirmation",
                            unconfirmed.confirmation()));
        }
        if (result.status() == Commands.DENIED || (result.status() != 0 && rights.wasDenied())) {
            throw new Refusal(Refusal.FORBIDDEN, result.errors(), Map.of("status", 1));
        }
        if (result.status() != 0) {
            throw new Refusal(result.status() == MISUSED ? Refusal.MALFORMED : Refusal.FAILED, result.errors());
        }
        return new Reply(new RawValue(result.output()), result.errors().lines().toList(), result.finding());
    }

    static Refusal noShell() {
        return new Refusal(Refusal.UNAVAILABLE, "the shell does not run: the node starts or stops");
    }
}
