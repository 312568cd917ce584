package io.gregor.shell.internal.command;

import io.gregor.internal.shell.CommandSpec;
import io.gregor.shell.internal.output.Json;
import io.gregor.shell.internal.output.Output;
import io.gregor.shell.internal.output.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The options that every command with an {@link Output} takes. The command itself does not see them. Owned by the thread
 * that runs the command.
 */
public final class OutputOptions {
    private static final String FORMAT = "[-o json]: prints JSON; also --output";
    private static final String SORT = "[--sort [-]COLUMN]: sorts by the raw values; - puts the largest first";
    private static final String TOP = "[--top N]: only the first N rows";

    /** The client takes this one out and repeats the command, so that no worker waits. */
    private static final String WATCH = "[--watch [INTERVAL]]: repeats it every 2s, or as given (500ms, 10s, 1m)";

    private final CommandPage page;
    private final List<Object> others = new ArrayList<>();
    private boolean isJson;
    private String sort = "";
    private int top = Integer.MAX_VALUE;

    /**
     * Takes these options out of a command's arguments.
     *
     * @throws UsageException if one has no valid value
     */
    public OutputOptions(CommandPage page, List<Object> arguments) {
        this.page = page;
        for (Iterator<Object> rest = arguments.iterator(); rest.hasNext(); ) {
            Object argument = rest.next();
            String word = String.valueOf(argument);
            String[] parts = word.equals("-ojson") ? new String[] {"-o", "json"} : word.split("=", 2);
            if (word.equals(Syntax.END_OF_OPTIONS)) {
                others.add(argument);
                rest.forEachRemaining(others::add);
            } else if (!isOwn(parts[0])) {
                others.add(argument);
            } else if (parts.length == 2 || rest.hasNext()) {
                set(parts[0], parts.length == 2 ? parts[1] : String.valueOf(rest.next()));
            } else {
                throw wrong(word + " needs a value");
            }
        }
    }

    /** The help for those that a command takes. */
    public static List<String> help(CommandPage page) {
        List<String> lines = new ArrayList<>();
        if (page.prints() == CommandSpec.Prints.TABLE) {
            lines.addAll(List.of(FORMAT, SORT, TOP));
        } else if (page.prints() == CommandSpec.Prints.DETAILS) {
            lines.add(FORMAT);
        }
        if (page.isWatchable()) {
            lines.add(WATCH);
        }
        return lines;
    }

    private boolean isOwn(String option) {
        return switch (option) {
            case "-o", "--output" -> !help(page).isEmpty();
            case "--sort", "--top" -> page.prints() == CommandSpec.Prints.TABLE;
            default -> false;
        };
    }

    private void set(String option, String value) {
        switch (option) {
            case "--sort" -> sort = checked("sort", value, "-?[A-Za-z].*", "a column, or -COLUMN to descend");
            case "--top" -> top = Integer.parseInt(checked("top", value, "[1-9]\\d{0,8}", "a number >= 1"));
            default ->
                isJson = checked("output", value, "json|text", "json or text").equals("json");
        }
    }

    private String checked(String name, String value, String pattern, String expected) {
        if (!value.matches(pattern)) {
            throw wrong(name + "=" + value + " must be " + expected);
        }
        return value;
    }

    private UsageException wrong(String reason) {
        return new UsageException(reason + "; help " + page.name() + " shows details");
    }

    /** The arguments for the command. */
    public List<Object> others() {
        return others;
    }

    boolean isJson() {
        return isJson;
    }

    /** Sorts and cuts a table. */
    public void arrange(Output output) {
        if (output instanceof Table table) {
            if (!sort.isEmpty()) {
                table.sort(sort.replaceFirst("^-", ""), sort.startsWith("-"));
            }
            table.cut(top);
        }
    }

    /** Arranges the output, and returns the chosen form. */
    String render(Output output, PrintStream errors) {
        arrange(output);
        if (!isJson) {
            return output.text();
        }
        output.notes().forEach(errors::println);
        return Json.of(output);
    }
}
