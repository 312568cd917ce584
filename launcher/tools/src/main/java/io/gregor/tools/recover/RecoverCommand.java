package io.gregor.tools.recover;

import io.gregor.node.internal.config.ConfigParser;
import io.gregor.node.internal.config.DefaultFile;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.config.Settings;
import io.gregor.shared.text.PrintableStream;
import io.gregor.tools.options.CommandLine;
import io.gregor.tools.options.UsageException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code gregor recover}: rebuilds a quorum from one copy of the metadata. Owned by the main thread. */
public final class RecoverCommand {
    private static final String USAGE = """
            usage: gregor recover [FILE] [--from FOLDER] [--yes] [--override KEY=VALUE]... [--home DIR]
            Rebuilds a quorum that has lost most of its controllers for good, or whose controllers have
            all moved to other names. Without --yes, it only shows how far this node's metadata reaches.
            See docs/operate/lost-quorum.md.
              FILE                  this node's properties file (default: as for gregor start)
              --from FOLDER         takes this copy of another node's __cluster_metadata-0
              --yes                 makes this controller, which must be stopped, the only voter
              --override KEY=VALUE  overrides a value of the file; may be repeated
              --home DIR            the node's home
            exit status: 0, or 1 if the command has refused or failed
            examples:
              gregor recover /etc/gregor/server.properties --home /var/lib/gregor
              gregor recover /etc/gregor/server.properties --home /var/lib/gregor --from /tmp/copy --yes
            """;

    private RecoverCommand() {}

    /** Runs the command. Reads the system properties {@code gregor.home} and {@code gregor.dist}. */
    public static void main(String[] args) {
        Path home =
                Path.of(System.getProperty("gregor.home", "")).toAbsolutePath().normalize();
        System.exit(run(List.of(args), home, InstantSource.system(), System.out, System.err));
    }

    static int run(List<String> args, Path home, InstantSource clock, PrintStream out, PrintStream err) {
        if (CommandLine.asksForHelp(args)) {
            out.print(USAGE);
            return 0;
        }
        PrintStream errors = PrintableStream.ofMessages(err);
        try {
            recover(new CommandLine("recover", args), home, clock, PrintableStream.ofLines(out));
            return 0;
        } catch (UsageException | InvalidSettingsException refused) {
            errors.println("gregor recover: " + refused.getMessage());
        } catch (IOException | RuntimeException fault) {
            errors.println("gregor recover: " + fault);
        }
        return 1;
    }

    private static void recover(CommandLine line, Path home, InstantSource clock, PrintStream out) throws IOException {
        List<String> overrides = new ArrayList<>();
        Optional<Path> file = Optional.empty();
        Optional<Path> from = Optional.empty();
        boolean isConfirmed = false;
        while (line.hasNext()) {
            String word = line.next();
            switch (word) {
                case "--from" -> from = Optional.of(Path.of(line.value()));
                case "--override" -> overrides.add(line.value());
                case "--yes" -> isConfirmed = true;
                default -> {
                    if (line.isOption() || file.isPresent()) {
                        throw line.notUnderstood();
                    }
                    file = Optional.of(Path.of(word));
                }
            }
        }
        Settings settings = Settings.read(file.orElseGet(DefaultFile::path), overrides);
        new QuorumRecovery(ConfigParser.read(settings.provided(), home), from, clock, out).run(isConfirmed);
    }
}
