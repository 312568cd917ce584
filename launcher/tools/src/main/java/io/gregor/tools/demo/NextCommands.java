package io.gregor.tools.demo;

import io.gregor.tools.demo.Screen.Color;
import java.io.IOException;
import java.nio.file.Path;

/** Prints what to type after the last step. The lines have no comments, which zsh would take for arguments. Immutable. */
final class NextCommands {
    private NextCommands() {}

    static void withCluster(Screen screen, LocalCluster cluster) throws IOException {
        String shell = "./gregor shell --home broker-1 ";
        screen.print("\n" + screen.paint(Color.BOLD, "The cluster is yours.") + " Kafka clients connect to "
                + cluster.brokers().get(0).address() + ".");
        screen.print("Its console is at this address, which works once, for two minutes:");
        print(screen, cluster.shell("console:open"));
        screen.print("In another terminal, look at it, change it while it runs, and stop a broker:");
        print(
                screen,
                "cd " + quoted(cluster.folder()),
                shell + "replica:show " + FailoverSteps.PARTITION,
                shell + "contract:show orders",
                "./gregor console --home broker-1",
                shell + "config:set num.io.threads=12 --cluster",
                "./gregor stop --home broker-3",
                shell + "replica:list --problems");
        screen.print(
                "Press " + screen.paint(Color.BOLD, "Enter") + " or Ctrl-C to stop the nodes and delete their folder.");
    }

    static void withoutCluster(Screen screen, Path distribution) {
        screen.print("\nFor a cluster that stays, so that you can try your own clients:");
        print(screen, quoted(distribution.resolve("bin/gregor")) + " demo --stay");
    }

    private static void print(Screen screen, String... commands) {
        for (String command : commands) {
            screen.print(ClusterDrawing.INDENT + screen.paint(Color.CYAN, command));
        }
        screen.print("");
    }

    private static String quoted(Path path) {
        String text = path.toString();
        return text.matches("[\\w/.-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
