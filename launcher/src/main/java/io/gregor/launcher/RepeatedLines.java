package io.gregor.launcher;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Keeps one appender from writing the same line again and again. A line passes five times in a minute. If it comes more
 * often, it is only counted, and each minute ends with one line that gives the count.
 *
 * <p>This applies to warnings and errors, and to the INFO lines of Kafka's libraries. The audit, authorizer and request
 * logs, and all that is logged at DEBUG, stay complete. Shared: any thread that logs, and Logback's own.
 */
final class RepeatedLines extends Filter<ILoggingEvent> {
    static final int PASSES = 5;

    /** Further different lines of a minute pass uncounted. */
    static final int MOST_LINES = 1_000;

    private static final int KEPT_CHARS = 500;

    /** What tells one attempt of Kafka's clients from the next. */
    private static final Pattern ATTEMPT = Pattern.compile("(correlationId=|correlation id )\\d++");

    /** A line, without holding all of a long one. */
    private record Line(String logger, Level level, String beginning, int hash) {}

    private final LoggerContext loggers;
    private final Appender<ILoggingEvent> appender;

    @GuardedBy("this")
    private final Map<Line, Long> counts = new HashMap<>();

    RepeatedLines(LoggerContext loggers, Appender<ILoggingEvent> appender) {
        this.loggers = loggers;
        this.appender = appender;
    }

    /** Gives each appender a filter, until Logback reads its configuration again. */
    static void applyTo(LoggerContext context, List<Appender<ILoggingEvent>> appenders) {
        List<RepeatedLines> filters = appenders.stream()
                .map(appender -> new RepeatedLines(context, appender))
                .toList();
        filters.forEach(filter -> filter.appender.addFilter(filter));
        context.addScheduledFuture(context.getScheduledExecutorService()
                .scheduleWithFixedDelay(() -> filters.forEach(RepeatedLines::endMinute), 1, 1, TimeUnit.MINUTES));
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        return isCounted(event) && count(line(event)) > PASSES ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    /** The records that the controller replays are the cluster's history, in which the order matters. */
    private static boolean isCounted(ILoggingEvent event) {
        return event.getLevel().isGreaterOrEqual(Level.WARN)
                || (event.getLevel().equals(Level.INFO)
                        && event.getLoggerName().startsWith("org.apache.kafka.")
                        && !String.valueOf(event.getFormattedMessage()).contains("] Replayed "));
    }

    private static Line line(ILoggingEvent event) {
        IThrowableProxy fault = event.getThrowableProxy();
        String message = String.valueOf(event.getFormattedMessage());
        String text =
                (message.contains("correlation") ? ATTEMPT.matcher(message).replaceAll("$1*") : message)
                        + (fault == null ? "" : " " + fault.getClassName() + ": " + fault.getMessage());
        String beginning = text.length() > KEPT_CHARS ? text.substring(0, KEPT_CHARS) + "..." : text;
        return new Line(event.getLoggerName(), event.getLevel(), beginning, text.hashCode());
    }

    private synchronized long count(Line line) {
        return counts.size() >= MOST_LINES && !counts.containsKey(line) ? 1 : counts.merge(line, 1L, Long::sum);
    }

    /** Writes the counts of the lines that were left out. Those lines stay out until a minute has passed without them. */
    void endMinute() {
        takeCounts().forEach(appender::doAppend);
    }

    private synchronized List<ILoggingEvent> takeCounts() {
        List<ILoggingEvent> events = new ArrayList<>();
        counts.values().removeIf(count -> count <= PASSES);
        counts.replaceAll((line, count) -> {
            String text = "repeated in the last minute: times=" + (count - PASSES) + " line=" + line.beginning();
            events.add(new LoggingEvent(
                    getClass().getName(), loggers.getLogger(line.logger()), line.level(), text, null, null));
            return (long) PASSES;
        });
        return events;
    }
}
