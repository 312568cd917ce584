package io.gregor.plugins.internal.switching;

import io.gregor.shared.fault.Causes;
import java.lang.reflect.InvocationTargetException;
import java.util.List;

/** Formats the root cause of a failure on one line. The exceptions that wrap it add nothing. */
final class RootCause {
    private static final String CAUSED_BY = "Caused by: ";

    private RootCause() {}

    /** From the text of a stack trace. */
    static String line(String stackTrace) {
        List<String> lines = stackTrace.lines().toList();
        String inner = lines.isEmpty() ? "no reason given" : lines.get(0);
        for (String line : lines) {
            if (line.startsWith(CAUSED_BY)) {
                inner = line.substring(CAUSED_BY.length());
            }
        }
        String plain = inner.strip();
        return plain.startsWith(InvocationTargetException.class.getName()) ? "an exception without a message" : plain;
    }

    /** From an exception. */
    static String line(Throwable fault) {
        Throwable inner = Causes.root(fault);
        return inner.toString().replaceAll("\\s+", " ");
    }
}
