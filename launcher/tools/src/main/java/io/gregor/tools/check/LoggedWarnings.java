package io.gregor.tools.check;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Until it is closed, turns the warnings that the rules of a start log into findings, and drops what Kafka's libraries
 * log. Owned by the main thread; events of other threads are dropped.
 */
final class LoggedWarnings extends AppenderBase<ILoggingEvent> {
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Level level = root.getLevel();
    private final List<Appender<ILoggingEvent>> replaced = new ArrayList<>();
    private final Thread owner = Thread.currentThread();
    private final Findings findings;

    LoggedWarnings(Findings findings) {
        this.findings = findings;
        root.iteratorForAppenders().forEachRemaining(replaced::add);
        replaced.forEach(root::detachAppender);
        root.setLevel(Level.WARN);
        start();
        root.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (Thread.currentThread().equals(owner) && event.getLoggerName().startsWith("io.gregor.")) {
            findings.warns(event.getFormattedMessage());
        }
    }

    void close() {
        root.detachAppender(this);
        root.setLevel(level);
        replaced.forEach(root::addAppender);
    }
}
