package io.gregor.shell;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.plugin.Updates;
import io.gregor.shell.internal.command.CommandLine;
import io.gregor.shell.internal.socket.CommandServer;
import io.gregor.shell.internal.socket.SocketFile;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the console socket open while the node runs. If the socket cannot be bound, the node runs without it.
 * Shared: any thread.
 */
@Component(
        immediate = true,
        service = {})
public final class ConsoleSocket {
    private static final Logger LOGGER = LoggerFactory.getLogger(ConsoleSocket.class);
    private static final Duration TIME_LIMIT = Duration.ofMinutes(5);

    private final Optional<CommandServer> server;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Updates updates;

    /** Called by Declarative Services. */
    @Activate
    public ConsoleSocket(@Reference NodeConfig config, @Reference LazyCommands commands) {
        this.server = open(
                SocketFile.below(config.home()),
                (words, caller, conversation, output, errors) ->
                        commands.registry().runner().run(words, caller, conversation, output, errors));
    }

    private static Optional<CommandServer> open(SocketFile file, CommandLine runner) {
        try {
            CommandServer server = new CommandServer(file, TIME_LIMIT, runner);
            LOGGER.info("console open socket={}", file.path());
            return Optional.of(server);
        } catch (IOException fault) {
            LOGGER.error("console not open: {}", fault.getMessage());
            return Optional.empty();
        }
    }

    /** The command that updates this bundle must still get its result. */
    @Deactivate
    void close() {
        Updates bound = updates;
        server.ifPresent(bound == null || bound.progress().isEmpty() ? CommandServer::close : CommandServer::retire);
    }
}
