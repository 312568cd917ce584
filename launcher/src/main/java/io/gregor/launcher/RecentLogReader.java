package io.gregor.launcher;

import ch.qos.logback.classic.LoggerContext;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.log.LogEntry;
import org.osgi.service.log.LogLevel;
import org.osgi.service.log.LogListener;
import org.osgi.service.log.LogReaderService;
import org.osgi.service.log.LogService;
import org.slf4j.LoggerFactory;

/** Offers the {@link RecentLog} as the service that {@code felix:log} reads. It notifies no listeners. Immutable. */
record RecentLogReader(RecentLog log, Bundle framework) implements LogReaderService {
    /** Starts to keep the log of this process, if it logs with Logback, and registers the service. */
    static void offer(BundleContext system) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            system.registerService(
                    LogReaderService.class, new RecentLogReader(RecentLog.of(context), system.getBundle()), null);
        }
    }

    @Override
    public Enumeration<LogEntry> getLog() {
        Bundle[] bundles = framework.getBundleContext().getBundles();
        List<LogEntry> entries = log.lines().stream()
                .<LogEntry>map(line -> new Entry(line, owner(line.logger(), bundles)))
                .toList();
        return Collections.enumeration(entries);
    }

    /** The bundle whose name the logger's begins with. Kafka's loggers belong to the engine. */
    private Bundle owner(String logger, Bundle[] bundles) {
        String name = logger.matches("(org\\.apache\\.)?kafka\\..*") ? "io.gregor.engine." : logger;
        return Stream.of(bundles)
                .filter(bundle -> name.startsWith(prefix(bundle)))
                .max(Comparator.comparingInt(bundle -> prefix(bundle).length()))
                .orElse(framework);
    }

    private static String prefix(Bundle bundle) {
        return String.valueOf(bundle.getSymbolicName()).replace('-', '.') + ".";
    }

    @Override
    public void addLogListener(LogListener listener) {}

    @Override
    public void removeLogListener(LogListener listener) {}

    private record Entry(RecentLog.Line line, Bundle bundle) implements LogEntry {
        @Override
        public Bundle getBundle() {
            return bundle;
        }

        @Override
        public @Nullable ServiceReference<?> getServiceReference() {
            return null;
        }

        /** The old numbers of the levels, which Gogo asks for. */
        @Override
        @SuppressWarnings("deprecation")
        public int getLevel() {
            return switch (getLogLevel()) {
                case AUDIT, ERROR -> LogService.LOG_ERROR;
                case WARN -> LogService.LOG_WARNING;
                case INFO -> LogService.LOG_INFO;
                case DEBUG, TRACE -> LogService.LOG_DEBUG;
            };
        }

        /** On one line, so that no text of a client looks like an entry. */
        @Override
        public String getMessage() {
            return line.text().strip().replaceAll("\\R\\t?", " ");
        }

        @Override
        public @Nullable Throwable getException() {
            return null;
        }

        @Override
        public long getTime() {
            return line.timeMs();
        }

        @Override
        public LogLevel getLogLevel() {
            return LogLevel.valueOf(line.level().toString());
        }

        @Override
        public String getLoggerName() {
            return line.logger();
        }

        @Override
        public long getSequence() {
            return line.sequence();
        }

        @Override
        public String getThreadInfo() {
            return "";
        }

        @Override
        public @Nullable StackTraceElement getLocation() {
            return null;
        }
    }
}
