package io.gregor.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The switches {@code GREGOR_LOG_FORMAT} and {@code GREGOR_LOG_TO}. They rewire the appenders that Logback has made, so
 * they work with any {@code logback.xml}. Immutable.
 *
 * @param isJson whether each event is one line of JSON
 * @param isConsoleOnly whether standard output gets what the files would get, in place of the console's selection
 */
record LogOutput(boolean isJson, boolean isConsoleOnly) {
    /** Refuses an unknown value. */
    static LogOutput of(Map<String, String> environment) {
        return new LogOutput(
                isChosen(environment, "GREGOR_LOG_FORMAT", "text", "json"),
                isChosen(environment, "GREGOR_LOG_TO", "files", "console"));
    }

    private static boolean isChosen(Map<String, String> environment, String name, String standard, String other) {
        String value = environment.getOrDefault(name, "");
        if (!value.isEmpty() && !value.equalsIgnoreCase(standard) && !value.equalsIgnoreCase(other)) {
            throw new StartRefusedException(
                    name + "=" + value + " must be " + standard + " or " + other + " (environment)");
        }
        return value.equalsIgnoreCase(other);
    }

    /** Call it each time that Logback has read its configuration. */
    void applyTo(LoggerContext context, PrintStream console) {
        Map<FileAppender<ILoggingEvent>, Appender<ILoggingEvent>> replaced = new HashMap<>();
        for (Logger logger : context.getLoggerList()) {
            if (isConsoleOnly && appenders(logger).stream().anyMatch(FileAppender.class::isInstance)) {
                for (Appender<ILoggingEvent> appender : appenders(logger)) {
                    if (appender instanceof FileAppender<ILoggingEvent> file) {
                        logger.addAppender(replaced.computeIfAbsent(file, one -> onConsole(one, console)));
                    }
                    if (appender instanceof FileAppender || appender instanceof ConsoleAppender) {
                        logger.detachAppender(appender);
                    }
                }
            }
            for (Appender<ILoggingEvent> appender : appenders(logger)) {
                // It would write to System.out, which the shell redirects into the output of a running command.
                if (appender instanceof ConsoleAppender<ILoggingEvent> standard
                        && standard.getTarget().equals("System.out")) {
                    standard.setOutputStream(neverClosed(console));
                }
                if (isJson && appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
                    stream.setEncoder(json(context));
                }
            }
        }
        replaced.keySet().forEach(FileAppender::stop);
    }

    /** The appenders of all loggers, each once. */
    static List<Appender<ILoggingEvent>> appenders(LoggerContext context) {
        return context.getLoggerList().stream()
                .flatMap(logger -> appenders(logger).stream())
                .distinct()
                .toList();
    }

    static List<Appender<ILoggingEvent>> appenders(Logger logger) {
        List<Appender<ILoggingEvent>> appenders = new ArrayList<>();
        logger.iteratorForAppenders().forEachRemaining(appenders::add);
        return appenders;
    }

    /** Logback closes an appender's stream when it reads its configuration again. */
    private static PrintStream neverClosed(PrintStream console) {
        return new PrintStream(console, false, UTF_8) {
            @Override
            public void close() {
                flush();
            }
        };
    }

    private static Appender<ILoggingEvent> onConsole(FileAppender<ILoggingEvent> file, PrintStream console) {
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(file.getContext());
        appender.setName(file.getName());
        appender.setEncoder(file.getEncoder());
        appender.setOutputStream(neverClosed(console));
        file.getCopyOfAttachedFiltersList().forEach(appender::addFilter);
        appender.start();
        return appender;
    }

    private static Encoder<ILoggingEvent> json(LoggerContext context) {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.setWithFormattedMessage(true);
        encoder.setWithMessage(false);
        encoder.setWithArguments(false);
        encoder.setWithContext(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithSequenceNumber(false);
        encoder.start();
        return encoder;
    }
}
