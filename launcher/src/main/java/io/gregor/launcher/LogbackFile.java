package io.gregor.launcher;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.CoreConstants;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.model.Model;
import ch.qos.logback.core.model.ModelUtil;
import ch.qos.logback.core.spi.ConfigurationEvent;
import ch.qos.logback.core.status.Status;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows Logback's configuration file, so that a mistake in it is named and never ends the logging. The last sound
 * configuration stays. If there was none, the console gets the lines that would be lost.
 *
 * <p>As a service, it has Logback read the file at once for {@code gregor reload}. An unchanged file is not read, so
 * that levels set at run time stay. Shared: any thread.
 */
final class LogbackFile implements Supplier<String> {
    /** The service property that distinguishes it from other {@code Supplier} services. */
    static final String PROPERTY = "gregor.logging.reload";

    private final LoggerContext context;
    private final Path file;
    private final Consumer<String> operator;
    private final Runnable onConfigured;

    @GuardedBy("this")
    private byte[] inEffect = {};

    @GuardedBy("this")
    private @Nullable Model sound;

    /** Runs {@code onConfigured} each time that Logback has new appenders. */
    LogbackFile(LoggerContext context, Path file, Consumer<String> operator, Runnable onConfigured) {
        this.context = context;
        this.file = file;
        this.operator = operator;
        this.onConfigured = onConfigured;
    }

    /** Has Logback read the file for the first time. */
    synchronized void start() {
        boolean isQuiet = configure();
        Model model = model();
        // a start leaves out the trial if Logback's own reading shows no mistake
        boolean isSound =
                isQuiet && model != null && LogbackTrial.unknownLevels(model).isEmpty();
        judge(isSound ? LogbackTrial.SOUND : LogbackTrial.of(file));
        context.addConfigurationEventListener(event -> {
            if (event.getEventType() == ConfigurationEvent.EventType.CONFIGURATION_ENDED_SUCCESSFULLY) {
                judge(LogbackTrial.of(file));
            }
        });
    }

    /**
     * Returns a line for the operator, or an empty string if the file is unchanged.
     *
     * @throws IllegalArgumentException if the file has an error; the logging stays as it is
     */
    @Override
    public synchronized String get() {
        if (Arrays.equals(read(), inEffect)) {
            return "";
        }
        LogbackTrial trial = LogbackTrial.of(file);
        if (!trial.errors().isEmpty()) {
            throw new IllegalArgumentException(refusal(trial));
        }
        configure();
        return "logging reloaded: file=" + file
                + trial.mistake().map(warning -> "; " + warning).orElse("");
    }

    /** Returns whether Logback had nothing to complain of. */
    private boolean configure() {
        context.reset();
        AtomicInteger worst = new AtomicInteger(Status.INFO);
        context.getStatusManager().add(status -> worst.accumulateAndGet(status.getLevel(), Math::max));
        try {
            configurator().doConfigure(file.toFile());
            return worst.get() == Status.INFO;
        } catch (JoranException broken) {
            return false;
        }
    }

    /** Decides on the configuration that Logback has just made. */
    private synchronized void judge(LogbackTrial trial) {
        if (trial.errors().isEmpty()) {
            trial.mistake().ifPresent(warning -> operator.accept("file=" + file + " has a mistake: " + warning));
            sound = model();
            inEffect = read();
        } else if (sound != null) {
            operator.accept(refusal(trial));
            restore(sound);
        } else {
            operator.accept("file=" + file + " has a mistake, and the console gets the lines that would be lost: "
                    + trial.errors().get(0));
            logTheLostToTheConsole();
            inEffect = read();
        }
        onConfigured.run();
    }

    private String refusal(LogbackTrial trial) {
        return "file=" + file + " is refused, the logging stays as it is: "
                + trial.errors().get(0);
    }

    private void restore(Model model) {
        context.reset();
        ModelUtil.resetForReuse(model);
        JoranConfigurator configurator = configurator();
        try {
            configurator.setTopURL(file.toUri().toURL());
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
        configurator.processModel(model);
        configurator.registerSafeConfiguration(model);
    }

    /** Also lifts all levels to INFO, since a level that Logback has not read or understood is DEBUG. */
    private void logTheLostToTheConsole() {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("[%d{'yyyy-MM-dd HH:mm:ss,SSS'}] %p %m \\(%c\\)%n");
        encoder.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setName("FALLBACK");
        console.setEncoder(encoder);
        console.start();
        for (Logger logger : context.getLoggerList()) {
            if (logger.getLevel() != null && !logger.getLevel().isGreaterOrEqual(Level.INFO)) {
                logger.setLevel(Level.INFO);
            }
            boolean isLast = !logger.isAdditive() || logger.getName().equals(Logger.ROOT_LOGGER_NAME);
            if (isLast && !LogbackTrial.hasRunningAppender(logger)) {
                logger.addAppender(console);
            }
        }
    }

    private JoranConfigurator configurator() {
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        return configurator;
    }

    /** What Logback has read last, unless the file was not well-formed. */
    private @Nullable Model model() {
        return (Model) context.getObject(CoreConstants.SAFE_JORAN_CONFIGURATION);
    }

    private byte[] read() {
        try {
            return Files.readAllBytes(file);
        } catch (IOException unreadable) {
            return new byte[0];
        }
    }
}
