package io.gregor.shell.internal.command;

import io.gregor.shell.internal.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats the help. Immutable.
 *
 * @param pages all commands
 */
public record CommandHelp(List<CommandPage> pages) {
    /** The commands that most people need, in the order of a night's questions. */
    private static final List<String> FIRST = List.of(
            "cluster:status",
            "change:list",
            "change:undo",
            "node:list",
            "topic:list",
            "topic:partitions",
            "topic:read",
            "group:lag",
            "client:explain",
            "config:show",
            "config:set",
            "plugin:list");

    /** Describes the most needed commands, then the others that have an example, and lists the names of the rest. */
    public String overview() {
        List<CommandPage> first = FIRST.stream()
                .flatMap(name -> pages.stream().filter(page -> page.name().equals(name)))
                .toList();
        String further = table(sorted().stream()
                .filter(page -> !page.example().isEmpty() && !first.contains(page))
                .toList());
        String others = sorted().stream()
                .filter(page -> page.example().isEmpty())
                .map(CommandPage::name)
                .distinct()
                .collect(Collectors.joining(" "));
        return (first.isEmpty() ? "" : table(first) + "\n\nfurther commands:\n") + further
                + "\n\nhelp COMMAND shows details" + (others.isEmpty() ? "" : "\nof the framework: " + others);
    }

    private static String table(List<CommandPage> some) {
        Table table = new Table("COMMAND", "WHAT IT SHOWS OR DOES", "EXAMPLE");
        some.forEach(page -> table.add(page.name(), page.description(), page.example()));
        return table.text();
    }

    /**
     * One command with its forms.
     *
     * @throws IllegalArgumentException if there is no such command
     */
    public String details(String command, CommandNames names) {
        List<String> texts = new ArrayList<>();
        for (CommandPage page : sorted()) {
            if (page.name().equals(command) || page.function().equals(command)) {
                texts.add(text(page));
            }
        }
        if (texts.isEmpty()) {
            throw new IllegalArgumentException("unknown command=" + command
                    + ", "
                    + names.missingPlugin(command)
                            .or(() -> names.nearest(command).map(name -> "did you mean " + name + "?"))
                            .orElse("help lists all"));
        }
        return String.join("\n\n", texts);
    }

    static String text(CommandPage page) {
        StringBuilder out = new StringBuilder(page.name());
        for (CommandPage.Usage usage : page.usages()) {
            out.append("\n  ").append(page.name());
            usage.arguments().forEach(argument -> out.append(' ').append(argument));
            if (!usage.description().isEmpty()) {
                out.append("\n      ").append(usage.description());
            }
            for (int i = 0; i < usage.arguments().size(); i++) {
                if (!usage.meanings().get(i).isEmpty()) {
                    out.append("\n      ").append(usage.arguments().get(i)).append(": ");
                    out.append(usage.meanings().get(i));
                }
            }
        }
        OutputOptions.help(page).forEach(option -> out.append("\n      ").append(option));
        if (!page.example().isEmpty()) {
            out.append("\n  example: ").append(page.example());
        }
        if (!page.details().isEmpty()) {
            out.append("\n\n").append(page.details().indent(2).stripTrailing());
        }
        return out.toString();
    }

    private List<CommandPage> sorted() {
        return pages.stream()
                .sorted(Comparator.comparing(CommandPage::scope).thenComparing(CommandPage::function))
                .toList();
    }
}
