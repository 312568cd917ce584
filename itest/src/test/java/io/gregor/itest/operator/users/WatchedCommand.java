package io.gregor.itest.operator.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.itest.Background;
import io.gregor.itest.cluster.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Iterator;

/** A client of the shell that watches the progress of {@code state:apply}, and can leave at a step. Immutable. */
public final class WatchedCommand {
    private WatchedCommand() {}

    /**
     * Sends a command, and waits until it announces the step with this number. Then it runs the action and closes the
     * connection, as an interrupted client does. If the command has fewer steps, that happens at its end. Returns what it has read.
     */
    public static String leaveAt(Path home, String command, int step, Runnable action) {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(home.resolve("run/gregor.sock")))) {
            Channels.newOutputStream(channel).write(command.getBytes(UTF_8));
            channel.shutdownOutput();
            BufferedReader output = new BufferedReader(Channels.newReader(channel, UTF_8));
            String printed = Waits.get(Background.supply(() -> readTo(output, "[" + step + "/")));
            action.run();
            return printed;
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private static String readTo(BufferedReader output, String start) {
        StringBuilder printed = new StringBuilder();
        for (Iterator<String> lines = output.lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
            printed.append(line).append('\n');
            if (line.startsWith(start)) {
                break;
            }
        }
        return printed.toString();
    }
}
