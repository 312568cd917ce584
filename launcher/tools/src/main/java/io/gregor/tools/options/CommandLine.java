package io.gregor.tools.options;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a command's arguments from left to right. The command switches over {@link #next}, and asks for the value of
 * each option that has one, which follows as the next argument or after {@code =}. Every refusal is a
 * {@link UsageException}. Owned by the main thread.
 */
public final class CommandLine {
    private final String command;
    private final Deque<String> rest;
    private String typed = "";
    private String name = "";

    /** What follows the {@code =} of the current option, until the command has taken it. */
    private @Nullable String attached;

    /** Takes the arguments that follow {@code gregor COMMAND}. */
    public CommandLine(String command, List<String> arguments) {
        this.command = command;
        rest = new ArrayDeque<>(arguments);
    }

    public static boolean asksForHelp(List<String> arguments) {
        return arguments.contains("--help") || arguments.contains("-h");
    }

    /** Also refuses a value that the current option has not taken, since {@code --flag=false} would set the flag. */
    public boolean hasNext() {
        require(attached == null || attached.equals("true"), name + " takes no value");
        return !rest.isEmpty();
    }

    /** Returns the name of the next option, or the next argument if that is no option. */
    public String next() {
        typed = rest.pop();
        int equals = isOption() ? typed.indexOf('=') : -1;
        name = equals < 0 ? typed : typed.substring(0, equals);
        attached = equals < 0 ? null : typed.substring(equals + 1);
        return name;
    }

    public boolean isOption() {
        return typed.startsWith("-");
    }

    /** Takes the value of the current option. It may begin with dashes, as some cluster ids do. */
    public String value() {
        return takeValueUnless("(?s)--[a-z][a-z-]*(=.*)?").orElseThrow(() -> refusal(name + " needs a value"));
    }

    /** Takes the value of an option that may also stand alone. */
    public Optional<String> optionalValue() {
        return takeValueUnless("(?s)-.*");
    }

    private Optional<String> takeValueUnless(String optionPattern) {
        String value = attached;
        attached = null;
        boolean follows = value == null && !rest.isEmpty() && !rest.getFirst().matches(optionPattern);
        return Optional.ofNullable(follows ? rest.pop() : value);
    }

    /** Reads a value of the current option as whole seconds. */
    public Duration seconds(String value) {
        require(value.matches("[0-9]{1,9}"), name + "=" + value + " must be a number of seconds");
        return Duration.ofSeconds(Long.parseLong(value));
    }

    /** Takes the current argument unchanged, with its {@code =value}. */
    public String asTyped() {
        attached = null;
        return typed;
    }

    /** Refuses the current argument. It leaves out what follows a {@code =}, which may be a secret. */
    public UsageException notUnderstood() {
        return refusal("argument not understood: " + typed.split("=", 2)[0]);
    }

    public void require(boolean holds, String otherwise) {
        if (!holds) {
            throw refusal(otherwise);
        }
    }

    private UsageException refusal(String reason) {
        return new UsageException(reason + "; see gregor " + command + " --help");
    }
}
