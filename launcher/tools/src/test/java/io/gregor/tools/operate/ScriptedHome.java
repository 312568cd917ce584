package io.gregor.tools.operate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.tools.shell.NodeSocket;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A home with a process that looks like a node, a shell with prepared replies, and a clock that only waits move. Shared: the test thread and the shell's. */
final class ScriptedHome implements Clock {
    final List<String> requests = new CopyOnWriteArrayList<>();
    final ByteArrayOutputStream out = new ByteArrayOutputStream();
    final ByteArrayOutputStream err = new ByteArrayOutputStream();
    final Path path;
    final Process process;
    Runnable duringPause = () -> {};

    private final Map<String, Deque<String>> replies = new ConcurrentHashMap<>();
    private final ServerSocketChannel shell = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private long nowMs;

    ScriptedHome(Path path) throws IOException {
        this.path = path;
        process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "echo; read line",
                        "x".repeat(10_000),
                        "-Dgregor.home=" + path,
                        "io.gregor.launcher.Main")
                .start();
        process.getInputStream().read();
        Files.writeString(Files.createDirectory(path.resolve("run")).resolve("gregor.lock"), process.pid() + "\n");
        Files.writeString(path.resolve("gregor"), "touch \"$3/$1\"");
        shell.bind(UnixDomainSocketAddress.of(NodeSocket.of(path).path()));
        new Thread(this::serve, "shell").start();
    }

    /** Adds a reply to those that the command gets in turn. The last one is repeated. */
    void answer(String command, int status, String text) {
        replies.computeIfAbsent(command, first -> new ArrayDeque<>())
                .add(status == 0 ? text + "\n\u00000\n" : "\0" + status + "\n" + text + "\n");
    }

    int gregor(String line) throws InterruptedException {
        return OperateCommand.run(
                List.of(line.split(" ")),
                new Invocation(
                        path,
                        path.resolve("gregor"),
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8),
                        this));
    }

    boolean wasStopped() {
        return Files.exists(path.resolve("stop"));
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    void close() throws IOException {
        kill();
        shell.close();
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public void pause(long ms) {
        assertThat(nowMs).as("the length of a wait").isLessThan(600_000);
        nowMs += ms;
        duringPause.run();
    }

    private void serve() {
        while (shell.isOpen()) {
            try (SocketChannel client = shell.accept()) {
                String request = new String(Channels.newInputStream(client).readAllBytes(), UTF_8);
                String command = request.replaceFirst("^\0--directory\0[^\0]*", "")
                        .replace('\0', ' ')
                        .strip();
                requests.add(command);
                Deque<String> left =
                        replies.getOrDefault(command, new ArrayDeque<>(List.of("\u00001\nunknown command\n")));
                client.write(UTF_8.encode((request.startsWith("\0--directory") ? "\1\0" : "\0")
                        + (left.size() > 1 ? left.pop() : left.peek())));
            } catch (IOException closed) {
                return;
            }
        }
    }
}
