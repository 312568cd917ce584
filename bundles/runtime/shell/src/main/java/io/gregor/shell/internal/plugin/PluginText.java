package io.gregor.shell.internal.plugin;

import io.gregor.internal.dispatch.FilterRow;
import io.gregor.internal.plugin.Hang;
import io.gregor.internal.plugin.Plugins.Figure;
import io.gregor.internal.plugin.Plugins.Plugin;
import io.gregor.internal.plugin.Plugins.RoleAccount;
import io.gregor.internal.plugin.ServingBundles.Account;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats plugins for {@code plugin:list} and {@code plugin:show}. Immutable.
 *
 * @param plugins all plugins
 * @param filters the filters of all bundles, by role
 * @param hangs where plugins hang, removed ones too
 */
public record PluginText(List<Plugin> plugins, Map<String, List<FilterRow>> filters, List<Hang> hangs) {
    private static final int LABEL_WIDTH = 8;
    private static final double NS_PER_MS = 1e6;
    private static final double KIB = 1024;

    /** Lists the plugins that match the filters, one a line. */
    public Table list(List<String> filters) {
        Table table = new Table(
                "NAME",
                "VERSION",
                "STATE",
                "REQUESTS",
                "ERRORS",
                "FILTERED",
                "FAULTS",
                "BUSY=busyMs",
                "ALLOCATED=allocatedBytes",
                "SINCE=sinceMs",
                "FILE",
                "REASON");
        plugins.stream()
                .sorted(Comparator.comparing(Plugin::name).thenComparing(Plugin::state))
                .forEach(plugin -> table.add(
                                plugin.name(),
                                Cell.orNone(plugin.version()),
                                state(plugin),
                                sum(plugin, Account::requests),
                                sum(plugin, account -> Math.max(account.errors(), account.failures())),
                                sum(plugin, Account::filterCalls),
                                sum(plugin, Account::filterFaults),
                                busy(sum(plugin, account -> account.busyNs() + account.filterNs())),
                                allocated(sum(plugin, account -> Math.max(0, account.allocatedBytes()))),
                                Cell.time(plugin.sinceMs()),
                                plugin.file().getFileName(),
                                reasonOrHang(plugin))
                        .with("trial", trial(plugin))
                        .with(
                                "hangs",
                                hangsOf(plugin.name()).stream().map(Hang::text).toList()));
        return table.matching(filters);
    }

    /**
     * Shows the details of each plugin with this symbolic name or file name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public Details details(String name) {
        List<Plugin> found = named(name);
        String plugin = found.isEmpty() ? name : found.get(0).name();
        if (found.isEmpty() && hangsOf(plugin).isEmpty()) {
            throw new IllegalArgumentException("no plugin=" + name + ", plugin:list shows them");
        }
        List<Details> versions = found.stream().map(this::details).toList();
        String text = found.isEmpty()
                ? "plugin=" + plugin + " is not deployed, but its code still runs"
                : versions.stream().map(Details::text).collect(Collectors.joining("\n\n"));
        return HangText.withStacks(
                new Details().printLines(text).with("name", plugin).with("versions", versions), hangsOf(plugin));
    }

    private List<Hang> hangsOf(String plugin) {
        return hangs.stream().filter(hang -> hang.plugin().equals(plugin)).toList();
    }

    /** The table shows a hang where there is no other reason. JSON has it under its own name. */
    private Object reasonOrHang(Plugin plugin) {
        List<Hang> own = hangsOf(plugin.name());
        return own.isEmpty() || !plugin.reason().isEmpty()
                ? Cell.orNone(plugin.reason())
                : new Cell("hangs: " + own.get(0).text(), null);
    }

    /** The plugins with this symbolic name or file name, the live one first. */
    public List<Plugin> named(String name) {
        return plugins.stream()
                .filter(plugin -> plugin.name().equals(name)
                        || plugin.file().getFileName().toString().equals(name))
                .sorted(Comparator.comparing(Plugin::state))
                .toList();
    }

    private Details details(Plugin plugin) {
        Details details = new Details(LABEL_WIDTH)
                .add("name", "name", plugin.name())
                .add("version", "version", Cell.orNone(plugin.version()))
                .add("state", "state", state(plugin))
                .add("since", "sinceMs", Cell.time(plugin.sinceMs()))
                .add("file", "file", plugin.file());
        if (!plugin.reason().isEmpty()) {
            details.line("reason", plugin.reason());
        }
        lines(details, "services", plugin.services());
        lines(details, "filters", filtersOf(plugin));
        lines(details, "trial", plugin.trial().stream().map(Figure::line).toList());
        Table accounts = accounts(plugin);
        return details.printLines(plugin.accounts().isEmpty() ? "" : "\n" + accounts.text())
                .with("reason", Cell.orNone(plugin.reason()))
                .with("services", plugin.services())
                .with("filters", filtersOf(plugin))
                .with("trial", trial(plugin))
                .with("roles", accounts);
    }

    /** Returns null without a trial. */
    private static @Nullable Map<String, Object> trial(Plugin plugin) {
        Map<String, Object> figures = new LinkedHashMap<>();
        plugin.trial().forEach(line -> line.forEach(figure -> figures.put(figure.name(), figure.value())));
        return figures.isEmpty() ? null : figures;
    }

    private List<String> filtersOf(Plugin plugin) {
        List<String> lines = new ArrayList<>();
        filters.forEach((role, rows) -> rows.stream()
                .filter(row -> row.bundle().equals(plugin.name() + " " + plugin.version()))
                .map(row -> role + " " + row.name() + " state="
                        + row.state().name().toLowerCase(Locale.ROOT) + " calls=" + row.calls() + " faults="
                        + row.faults() + (row.reason().isEmpty() ? "" : " reason=" + row.reason()))
                .forEach(lines::add));
        return lines;
    }

    private static Table accounts(Plugin plugin) {
        Table table = new Table(
                "ROLE",
                "REQUESTS",
                "FAILURES",
                "ERRORS",
                "BUSY-MEAN=busyMeanMs",
                "ANSWER-MEAN=answerMeanMs",
                "FILTERED",
                "FAULTS",
                "FILTER-MEAN=filterMeanMs",
                "BUSY=busyMs",
                "ALLOCATED=allocatedBytes");
        for (RoleAccount row : plugin.accounts()) {
            Account account = row.account();
            table.add(
                    row.role(),
                    account.requests(),
                    account.failures(),
                    account.errors(),
                    mean(account.busyNs(), account.requests()),
                    mean(account.responseNs(), account.requests()),
                    account.filterCalls(),
                    account.filterFaults(),
                    mean(account.filterNs(), account.filterCalls()),
                    busy(account.busyNs() + account.filterNs()),
                    account.allocatedBytes() < 0 ? Cell.NONE : allocated(account.allocatedBytes()));
        }
        return table;
    }

    /** Shows the current state of each plugin with this name or file, one a line. */
    public String states(String nameOrFile) {
        return plugins.stream()
                .filter(plugin -> plugin.name().equals(nameOrFile)
                        || plugin.file().toString().equals(nameOrFile))
                .map(plugin -> "plugin=" + plugin.name() + " version=" + plugin.version() + " state=" + state(plugin))
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private static String state(Plugin plugin) {
        return plugin.state().name().toLowerCase(Locale.ROOT);
    }

    private static long sum(Plugin plugin, ToLongFunction<Account> metric) {
        return plugin.accounts().stream()
                .map(RoleAccount::account)
                .mapToLong(metric)
                .sum();
    }

    private static Cell busy(long ns) {
        return Cell.duration(Math.round(ns / NS_PER_MS));
    }

    private static Cell mean(long ns, long count) {
        return count == 0
                ? Cell.NONE
                : new Cell(String.format(Locale.ROOT, "%.3fms", ns / NS_PER_MS / count), ns / NS_PER_MS / count);
    }

    private static Cell allocated(long bytes) {
        return new Cell(binary(bytes), bytes);
    }

    private static String binary(long bytes) {
        double kib = bytes / KIB;
        if (kib < KIB) {
            return String.format(Locale.ROOT, "%.1fK", kib);
        }
        double mib = kib / KIB;
        return mib < KIB ? String.format(Locale.ROOT, "%.1fM", mib) : String.format(Locale.ROOT, "%.1fG", mib / KIB);
    }

    private static void lines(Details details, String label, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            details.line(i == 0 ? label : "", values.get(i));
        }
    }
}
