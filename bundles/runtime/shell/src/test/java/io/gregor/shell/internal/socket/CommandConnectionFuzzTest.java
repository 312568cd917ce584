package io.gregor.shell.internal.socket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.shell.internal.command.CommandLine;
import io.gregor.testing.Fuzzer;
import java.io.IOException;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandConnectionFuzzTest {
    /** One thread serves both ends, so the socket must hold a whole request or reply. */
    private static final int ROOM_BYTES = 128 * 1024;

    @TempDir
    Path folder;

    @Test
    void anyRequestReachesTheRunnerAndNoOutputForgesTheStatus() throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(folder.resolve("s")));

            Fuzzer.ofText("config:set a=é", "\0config:set\0a=1 2\0")
                    .check(input -> exchange(server, input), (input, reply) -> {
                        String request = new String(input, UTF_8);
                        assertThat(reply)
                                .isEqualTo(
                                        request.startsWith("\0")
                                                ? "\0" + request.substring(1).replace('\0', '|') + "\n\0" + "2\n"
                                                : request.replace('\0', ' ') + "\n\0" + "2");
                    });
        }
    }

    @Test
    void aWorkingDirectoryIsAcknowledgedAndIsNoWordOfTheCommand() throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(folder.resolve("s")));

            assertThat(exchange(server, "\0--directory\0/home/\0a\0b".getBytes(UTF_8)))
                    .isEqualTo("\1\0/home/a|b\n\0" + "2\n");
        }
    }

    @Test
    void variablesComeBackAndDoNotCountAsTheCommand() throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(folder.resolve("s")));
            String large = "v".repeat(CommandConnection.COMMAND_LIMIT_BYTES + 1);

            assertThat(exchange(server, ("\0--session\0" + large + "\0--directory\0/\0a").getBytes(UTF_8)))
                    .isEqualTo("\1\0/a\n\0" + "2 complete " + large + "\n");
            assertThat(exchange(server, ("\0--session\0\0" + large).getBytes(UTF_8)))
                    .startsWith("command too long");
        }
    }

    @Test
    void onlyAYesOfATerminalAgrees() throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(folder.resolve("s")));
            for (String answer : List.of("y", "n", "")) {
                assertThat(exchange(server, ("\0--terminal\0" + "\0\0\0\2" + "\0a" + answer).getBytes(UTF_8)))
                        .isEqualTo("\0\0?sure?\0\0" + (answer.equals("y") ? "0\n" : "1\n"));
            }
        }
    }

    @Test
    void anEmptyRequestIsAnsweredWhileNoWorkerIsFree() throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(folder.resolve("s")));
            try (SocketChannel client = SocketChannel.open(server.getLocalAddress())) {
                CommandConnection waiting = new CommandConnection(
                        server.accept(), (words, caller, conversation, out, errors) -> 0, Duration.ofMinutes(1));

                waiting.review();
                assertThat(waiting.isDone()).isFalse();
                client.shutdownOutput();
                waiting.review();

                assertThat(waiting.isDone()).isTrue();
                assertThat(Channels.newInputStream(client)).hasContent("the command is empty\n\0" + "1");
            }
        }
    }

    /** The request waits for a worker during two reviews, unless it is empty. */
    private static String exchange(ServerSocketChannel server, byte[] request) throws IOException {
        try (SocketChannel client = SocketChannel.open(server.getLocalAddress())) {
            client.setOption(StandardSocketOptions.SO_SNDBUF, ROOM_BYTES);
            client.write(ByteBuffer.wrap(request));
            client.shutdownOutput();
            CommandLine echo = (words, caller, conversation, out, errors) -> {
                if (caller.terminal() != null) {
                    return caller.terminal().test("sure?") ? 0 : 1;
                }
                new PrintStream(out, true, UTF_8).print(caller.directory() + String.join("|", words) + "\n");
                return 2;
            };
            SocketChannel accepted = server.accept();
            accepted.setOption(StandardSocketOptions.SO_SNDBUF, ROOM_BYTES);
            CommandConnection connection = new CommandConnection(accepted, echo, Duration.ofMinutes(1));
            if (request.length > 0) {
                connection.review();
                connection.review();
            }
            connection.run();
            return new String(Channels.newInputStream(client).readAllBytes(), UTF_8);
        }
    }
}
