package io.gregor.launcher;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.model.ConfigurationModel;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.model.Model;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;
import org.xml.sax.InputSource;
import org.xml.sax.SAXParseException;

/**
 * The service with which {@code gregor reload} has Logback read its file at once. An unchanged file is not read, so that
 * levels set at run time stay. Shared: any thread.
 */
final class LogbackReload implements Supplier<String> {
    /** The service property that distinguishes it from other {@code Supplier} services. */
    static final String PROPERTY = "gregor.logging.reload";

    private final LoggerContext context;
    private final Path file;
    private volatile byte[] inEffect = {};

    LogbackReload(LoggerContext context, Path file) {
        this.context = context;
        this.file = file;
    }

    /** Notes that Logback has read the file. */
    void configured() {
        inEffect = read();
    }

    /**
     * Returns a line for the operator, or an empty string if the file is unchanged.
     *
     * @throws IllegalArgumentException if the file is broken; the logging stays as it is
     */
    @Override
    public synchronized String get() {
        byte[] text = read();
        if (Arrays.equals(text, inEffect)) {
            return "";
        }
        try {
            check(text);
            context.reset();
            JoranConfigurator configurator = new JoranConfigurator();
            configurator.setContext(context);
            configurator.doConfigure(file.toFile());
            return "logging reloaded: file=" + file;
        } catch (JoranException broken) {
            throw refusal(
                    broken.getCause() instanceof SAXParseException xml
                            ? "line " + xml.getLineNumber() + ": " + xml.getMessage()
                            : String.valueOf(broken.getMessage()));
        }
    }

    private void check(byte[] text) throws JoranException {
        if (text.length == 0) {
            throw refusal("it is empty or cannot be read");
        }
        JoranConfigurator trial = new JoranConfigurator();
        trial.setContext(new LoggerContext());
        Model model = trial.buildModelFromSaxEventList(
                trial.populateSaxEventRecorder(new InputSource(new ByteArrayInputStream(text)))
                        .getSaxEventList());
        if (!(model instanceof ConfigurationModel)) {
            throw refusal("it has no <configuration>");
        }
    }

    private IllegalArgumentException refusal(String reason) {
        return new IllegalArgumentException("file=" + file + " is refused, the logging stays as it is: " + reason);
    }

    private byte[] read() {
        try {
            return Files.readAllBytes(file);
        } catch (IOException unreadable) {
            return new byte[0];
        }
    }
}
