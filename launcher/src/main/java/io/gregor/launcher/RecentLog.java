package io.gregor.launcher;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.spi.ConfigurationEvent;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps the last lines of the server log in memory, for {@code felix:log}. Warnings and errors are kept apart, so that
 * other lines do not push them out. A line holds only text, and so no class of a replaced bundle. Shared: any thread.
 */
final class RecentLog extends UnsynchronizedAppenderBase<ILoggingEvent> {
    static final int KEPT = 500;
    static final int LONGEST_CHARS = 1_000;

    /** One line of the log. Immutable. */
    record Line(long sequence, long timeMs, Level level, String logger, String text) {}

    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Deque<Line> warnings = new ArrayDeque<>();

    @GuardedBy("lock")
    private final Deque<Line> others = new ArrayDeque<>();

    @GuardedBy("lock")
    private long count;

    /** Starts to keep lines, also after Logback has read its file again. */
    static RecentLog of(LoggerContext context) {
        RecentLog log = new RecentLog();
        log.setContext(context);
        log.attach(context);
        context.addConfigurationEventListener(event -> {
            if (event.getEventType() == ConfigurationEvent.EventType.CONFIGURATION_ENDED_SUCCESSFULLY) {
                log.attach(context);
            }
        });
        return log;
    }

    /** Joins the loggers that write where the root logger does, which leaves out the request and audit logs. */
    private void attach(LoggerContext context) {
        clearAllFilters();
        RepeatedLines.applyTo(context, List.of(this));
        start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.iteratorForAppenders().forEachRemaining(appender -> join(context, appender));
        root.addAppender(this);
    }

    private void join(LoggerContext context, Appender<ILoggingEvent> appender) {
        context.getLoggerList().stream()
                .filter(logger -> !logger.isAdditive() && logger.isAttached(appender))
                .forEach(logger -> logger.addAppender(this));
    }

    @Override
    protected void append(ILoggingEvent event) {
        IThrowableProxy fault = event.getThrowableProxy();
        String text = event.getFormattedMessage()
                + (fault == null ? "" : " - " + fault.getClassName() + ": " + fault.getMessage());
        String kept = text.length() <= LONGEST_CHARS ? text : text.substring(0, LONGEST_CHARS) + "...";
        synchronized (lock) {
            Deque<Line> lines = event.getLevel().isGreaterOrEqual(Level.WARN) ? warnings : others;
            if (lines.size() == KEPT) {
                lines.removeFirst();
            }
            lines.add(new Line(count++, event.getTimeStamp(), event.getLevel(), event.getLoggerName(), kept));
        }
    }

    /** The lines, newest first. */
    List<Line> lines() {
        synchronized (lock) {
            return Stream.concat(warnings.stream(), others.stream())
                    .sorted(Comparator.comparingLong(Line::sequence).reversed())
                    .toList();
        }
    }
}
