package io.gregor.launcher;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.model.ConfigurationModel;
import ch.qos.logback.classic.model.LoggerModel;
import ch.qos.logback.classic.model.RootLoggerModel;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.model.ImplicitModel;
import ch.qos.logback.core.model.Model;
import ch.qos.logback.core.model.StatusListenerModel;
import ch.qos.logback.core.spi.LifeCycle;
import ch.qos.logback.core.status.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.xml.sax.InputSource;
import org.xml.sax.SAXParseException;

/**
 * What Logback makes of a configuration file, tried in a context of its own with all log files in a temporary folder.
 * Logback itself keeps mistakes to itself and logs no more. Immutable.
 *
 * @param errors what would lose lines or flood the log; the first is the cause of the others
 * @param warnings what Logback ignores
 */
public record LogbackTrial(List<String> errors, List<String> warnings) {
    static final LogbackTrial SOUND = new LogbackTrial(List.of(), List.of());

    private static final Set<String> FILE_TAGS = Set.of("file", "File", "fileNamePattern", "FileNamePattern");
    private static final Set<String> NO_LEVEL = Set.of("", "INHERITED", "NULL");

    /** The line on the mistakes in the file that a start would read, for {@code gregor check}. Any thread. */
    public static Optional<String> check(Map<String, String> environment, Path distribution) {
        try {
            Path file = ConfigDirectory.of(environment, distribution).logback();
            return of(file).mistake().map(mistake -> "file=" + file + " has a mistake: " + mistake);
        } catch (StartRefusedException noDirectory) {
            return Optional.of(noDirectory.reason());
        }
    }

    static LogbackTrial of(Path file) {
        LoggerContext context = new LoggerContext();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        try {
            byte[] text = Files.isReadable(file) ? Files.readAllBytes(file) : new byte[0];
            if (text.length == 0) {
                return failed("it is empty or cannot be read");
            }
            configurator.setTopURL(file.toUri().toURL());
            Model model = configurator.buildModelFromSaxEventList(configurator
                    .populateSaxEventRecorder(new InputSource(new ByteArrayInputStream(text)))
                    .getSaxEventList());
            return model instanceof ConfigurationModel top
                    ? run(top, configurator, context)
                    : failed("it has no <configuration>");
        } catch (JoranException broken) {
            return failed(
                    broken.getCause() instanceof SAXParseException xml
                            ? "line " + xml.getLineNumber() + ": " + xml.getMessage()
                            : String.valueOf(broken.getMessage()));
        } catch (IOException untried) {
            return new LogbackTrial(List.of(), List.of("it could not be tried: " + WriteFault.explain(untried)));
        }
    }

    private static LogbackTrial failed(String error) {
        return new LogbackTrial(List.of(error), List.of());
    }

    private static LogbackTrial run(ConfigurationModel top, JoranConfigurator configurator, LoggerContext context)
            throws IOException {
        Path folder = Files.createTempDirectory("logback-trial");
        List<Status> statuses = new ArrayList<>(context.getStatusManager().getCopyOfStatusList());
        context.getStatusManager().add(statuses::add);
        try {
            context.putProperty("gregor.logs", folder.toString());
            top.setScanStr(null);
            top.setDebugStr(null);
            confine(top, folder);
            configurator.processModel(top);
            List<String> errors = new ArrayList<>(unknownLevels(top));
            errors.addAll(explained(statuses, Status.ERROR));
            List<String> warnings = explained(statuses, Status.WARN);
            if (errors.isEmpty() && !hasRunningAppender(context.getLogger(Logger.ROOT_LOGGER_NAME))) {
                errors.addAll(warnings);
            }
            return new LogbackTrial(errors, warnings);
        } finally {
            context.stop();
            HomeDirectory.delete(folder);
        }
    }

    /** Moves the log files below the folder, and takes out the listeners that would print. */
    private static void confine(Model model, Path folder) {
        model.getSubModels().removeIf(StatusListenerModel.class::isInstance);
        model.getSubModels().replaceAll(part -> {
            if (!(part instanceof ImplicitModel) || !FILE_TAGS.contains(part.getTag()) || part.getBodyText() == null) {
                confine(part, folder);
                return part;
            }
            Model moved = new ImplicitModel();
            moved.setTag(part.getTag());
            moved.setLineNumber(part.getLineNumber());
            moved.addText(folder + "/" + part.getBodyText().strip().replace("..", "__"));
            return moved;
        });
    }

    /** Logback takes a level that it does not know for DEBUG, without a word. */
    static List<String> unknownLevels(Model top) {
        List<String> unknown = new ArrayList<>();
        for (Model part : top.getSubModels()) {
            String level = part instanceof LoggerModel logger
                    ? logger.getLevel()
                    : part instanceof RootLoggerModel root ? root.getLevel() : null;
            if (level != null
                    && !level.contains("${")
                    && NO_LEVEL.stream().noneMatch(level.strip()::equalsIgnoreCase)
                    && Level.toLevel(level, null) == null) {
                unknown.add("line " + part.getLineNumber() + ": level=" + level
                        + " would count as DEBUG; write OFF, ERROR, WARN, INFO, DEBUG or TRACE");
            }
        }
        return unknown;
    }

    private static List<String> explained(List<Status> statuses, int level) {
        return statuses.stream()
                .filter(status -> status.getLevel() == level)
                .map(LogbackTrial::explained)
                .toList();
    }

    private static String explained(Status status) {
        Throwable cause = status.getThrowable();
        while (cause != null && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof ClassNotFoundException missing) {
            return "class=" + missing.getMessage() + " is not found; correct the name, or put its jar into the"
                    + " distribution's lib/ and restart. GREGOR_LOG_FORMAT=json gives JSON without a jar";
        }
        return status.getMessage() + (cause == null || cause.getMessage() == null ? "" : " " + cause.getMessage());
    }

    static boolean hasRunningAppender(Logger logger) {
        return LogOutput.appenders(logger).stream().anyMatch(LifeCycle::isStarted);
    }

    /** The first error, or else the first warning. */
    Optional<String> mistake() {
        return Stream.concat(errors.stream(), warnings.stream()).findFirst();
    }
}
