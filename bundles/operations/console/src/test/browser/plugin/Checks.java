package plugin;

import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.CommandProvider;
import io.gregor.api.shell.Panel;
import io.gregor.api.shell.Rows;
import io.gregor.api.shell.ShellCommand;
import io.gregor.api.shell.ShellCommand.Access;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Panels with markup in each text that a plugin can choose. */
public final class Checks implements CommandProvider {
    private static final String MARKUP = "<img src=x onerror=alert(5)>";

    private final Map<String, String> modes = new ConcurrentSkipListMap<>(Map.of("billing", "observe", "shop", "reject"));
    private final Instant start = Instant.now();

    @ShellCommand(name = "check:list", help = "records by client", readOnly = true, console = Access.DESCRIBE)
    @Panel(title = "Checks " + MARKUP, rates = {"passed", "refused"}, bars = "refused", buttons = "check:set")
    public Rows list(CommandCall call) {
        Duration age = Duration.between(start, Instant.now());
        Rows rows = new Rows("CLIENT", "MODE", "PASSED", "REFUSED", "AGE=ageMs", "SINCE=sinceAtMs");
        modes.forEach((client, mode) -> rows.add(client, mode, age.toMillis(), age.toMillis() / client.length(), age, start));
        return rows.note("note " + MARKUP);
    }

    @ShellCommand(name = "check:show", help = "the plan", readOnly = true, console = Access.LOGIN)
    @Panel(title = "Plan", bars = {"beforeBytes", "afterBytes"})
    public Map<String, ?> show(CommandCall call) {
        Rows topics = new Rows("TOPIC", "BEFORE=beforeBytes", "AFTER=afterBytes")
                .add("orders", 8_000_000, 5_000_000)
                .add("payments", 2_000_000, 5_000_000);
        return new TreeMap<>(Map.of("viewer", call.user(), MARKUP, Map.of("onclick", "alert(6)"), "topics", topics));
    }

    @ShellCommand(
            name = "check:set",
            help = "help " + MARKUP,
            arguments = {"CLIENT: " + MARKUP, "[--mode MODE]: observe or reject", "[--dry-run]"},
            example = "check:set shop",
            console = Access.ALTER)
    public Map<String, ?> set(CommandCall call) {
        String client = call.arguments().get(0);
        String mode = call.option("--mode").orElse("observe");
        if (call.has("--dry-run")) {
            return Map.of("wouldSet", new Rows("CLIENT", "MODE").add(client, mode));
        }
        modes.put(client, mode);
        return Map.of("message", "is set: " + client);
    }
}
