package io.gregor.itest.longrun;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.UUID;
import org.apache.kafka.clients.NetworkClient;
import org.slf4j.LoggerFactory;

/**
 * Shared: any thread. Counts the connections that Java clients lose. Only their log tells these from the connections
 * that they close themselves; their metrics count both.
 */
final class JavaDisconnects extends AppenderBase<ILoggingEvent> {
    private final Logger logger = (Logger) LoggerFactory.getLogger(NetworkClient.class);
    private final String clientId = "java-" + UUID.randomUUID();
    private final Tally tally;

    JavaDisconnects(Tally tally) {
        this.tally = tally;
    }

    /** The {@code client.id} of the clients that count. */
    String clientId() {
        return clientId;
    }

    @Override
    public void start() {
        super.start();
        logger.setAdditive(false);
        logger.setLevel(Level.INFO);
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        String line = event.getFormattedMessage();
        if (line.contains(clientId) && line.matches(".* Node \\S+ disconnected\\.")) {
            tally.dropped(line);
        }
    }

    @Override
    public void stop() {
        logger.detachAppender(this);
        logger.setLevel(null);
        logger.setAdditive(true);
        super.stop();
    }
}
