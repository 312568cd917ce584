package io.gregor.launcher;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.ConfigurationEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The logging of a node that has its own process. Shared: any thread. */
final class ProcessLogging {
    private static final String CONFIGURATION_FILE = "logback.configurationFile";

    private final LoggerContext context;
    private final LogFileFaults faults;
    private volatile @Nullable LogbackReload reload;

    /** Tells {@code operator} of log files that cannot be written, now or later. */
    ProcessLogging(LoggerContext context, Consumer<String> operator) {
        this.context = context;
        faults = new LogFileFaults(operator);
        context.getStatusManager().add(faults);
        context.getStatusManager().getCopyOfStatusList().forEach(faults::addStatusEvent);
    }

    /** Sets the log directory and the Logback configuration. Must run before the first logger is created. */
    static ProcessLogging start(Path home, Path logback, LogOutput output) {
        // Logback creates its files before they can be replaced by the console.
        Path logs = home.resolve(output.isConsoleOnly() ? "run/tmp/logs" : "logs");
        System.setProperty("gregor.logs", logs.toString());
        System.getProperties().putIfAbsent(CONFIGURATION_FILE, logback.toString());
        // An agent may bring another logging library, which is then left alone.
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            return new ProcessLogging(new LoggerContext(), ProcessOwner::tell);
        }
        ProcessLogging logging = new ProcessLogging(context, ProcessOwner::tell);
        logging.follow(Path.of(System.getProperty(CONFIGURATION_FILE)), output, System.out);
        return logging;
    }

    /** Applies the switches now, and each time that Logback has read this file again. */
    void follow(Path file, LogOutput output, PrintStream console) {
        LogbackReload reloading = new LogbackReload(context, file);
        Runnable configured = () -> {
            output.applyTo(context, console);
            reloading.configured();
        };
        configured.run();
        context.addConfigurationEventListener(event -> {
            if (event.getEventType() == ConfigurationEvent.EventType.CONFIGURATION_ENDED_SUCCESSFULLY) {
                configured.run();
            }
        });
        reload = reloading;
    }

    /** Empty if the process does not log with Logback. */
    Optional<LogbackReload> reload() {
        return Optional.ofNullable(reload);
    }

    /**
     * Keeps the consequences of a failure off the console, so that its reason is the last line there. Does nothing if
     * the console is the only log.
     */
    void silenceConsole() {
        Set<Appender<ILoggingEvent>> appenders = new HashSet<>();
        context.getLoggerList().forEach(logger -> logger.iteratorForAppenders().forEachRemaining(appenders::add));
        if (faults.hasOccurred() || appenders.stream().noneMatch(FileAppender.class::isInstance)) {
            return;
        }
        appenders.stream()
                .filter(ConsoleAppender.class::isInstance)
                .forEach(console -> console.addFilter(new Filter<>() {
                    @Override
                    public FilterReply decide(ILoggingEvent event) {
                        return FilterReply.DENY;
                    }
                }));
    }
}
