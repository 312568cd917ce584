package io.gregor.launcher;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.AppenderAttachable;
import java.lang.reflect.Proxy;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Escapes control characters in the messages of events and of their exceptions, so that a client's text can neither forge
 * a line of the log nor steer a terminal. The pattern's own colours and line breaks stay, whichever {@code logback.xml}
 * has it. A message may continue on lines that begin with a tab, as Kafka's lists of settings do. Shared: any thread.
 *
 * <p>The escapes are those of the shell. The launcher cannot use that class, because it is in a bundle.
 */
final class PrintableEncoder extends EncoderBase<ILoggingEvent> {
    private static final Pattern CONTROL =
            Pattern.compile("[\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f\\u2028-\\u202e\\u2066-\\u2069]|\\n(?!\\t)");

    private final Encoder<ILoggingEvent> encoder;

    private PrintableEncoder(Encoder<ILoggingEvent> encoder) {
        this.encoder = encoder;
    }

    /** Wraps each encoder of text. Call it each time that Logback has read its configuration. */
    static void applyTo(LoggerContext context) {
        context.getLoggerList().forEach(PrintableEncoder::applyBelow);
    }

    @SuppressWarnings("unchecked") // all appenders below a logger take its events
    private static void applyBelow(AppenderAttachable<ILoggingEvent> parent) {
        parent.iteratorForAppenders().forEachRemaining(appender -> {
            if (appender instanceof OutputStreamAppender<ILoggingEvent> stream
                    && stream.getEncoder() instanceof LayoutWrappingEncoder) {
                stream.setEncoder(new PrintableEncoder(stream.getEncoder()));
            } else if (appender instanceof AppenderAttachable) {
                applyBelow((AppenderAttachable<ILoggingEvent>) appender);
            }
        });
    }

    @Override
    public byte[] headerBytes() {
        return encoder.headerBytes();
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        boolean isPlain = event.getThrowableProxy() == null
                && isPlain(event.getFormattedMessage())
                && isPlain(event.getThreadName())
                && isPlain(event.getLoggerName());
        return encoder.encode(isPlain ? event : printable(ILoggingEvent.class, event));
    }

    @Override
    public byte[] footerBytes() {
        return encoder.footerBytes();
    }

    /** Nearly every line is printable ASCII, and a start writes several for each partition. */
    private static boolean isPlain(@Nullable String text) {
        for (char letter : String.valueOf(text).toCharArray()) {
            if (letter < ' ' || letter > '~') {
                return false;
            }
        }
        return true;
    }

    /** A view in which each text is escaped, also those of causes and suppressed exceptions. */
    private static <T> T printable(Class<T> type, T original) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (view, method, arguments) -> printable(method.invoke(original, arguments))));
    }

    private static @Nullable Object printable(@Nullable Object part) {
        if (part instanceof IThrowableProxy fault) {
            return printable(IThrowableProxy.class, fault);
        }
        if (part instanceof IThrowableProxy[] faults) {
            return Stream.of(faults)
                    .map(fault -> printable(IThrowableProxy.class, fault))
                    .toArray(IThrowableProxy[]::new);
        }
        return part instanceof String text ? escaped(text) : part;
    }

    /** A list of indented lines may end with a line break, which is dropped. */
    static String escaped(String text) {
        String lines = text.endsWith("\n") && text.contains("\n\t") ? text.substring(0, text.length() - 1) : text;
        return CONTROL.matcher(lines)
                .replaceAll(found -> "\\" + escape(found.group().charAt(0)));
    }

    private static String escape(int letter) {
        return switch (letter) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            default -> String.format(letter < ' ' ? "\\x%02x" : "\\u%04x", letter);
        };
    }
}
