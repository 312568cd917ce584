package io.gregor.tools.check;

import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Finds mistakes in {@code logback.xml}. The launcher owns that file and knows its rules. Its jar is on the class path
 * of {@code gregor check}, but no bundle can be compiled against it. Owned by the main thread.
 */
final class LoggingFile {
    private LoggingFile() {}

    /** Does nothing outside a distribution. */
    static void check(Map<String, String> environment, Findings findings) {
        String distribution = System.getProperty("gregor.dist");
        if (distribution == null) {
            return;
        }
        try {
            Optional<?> mistake = (Optional<?>) ClassLoader.getSystemClassLoader()
                    .loadClass("io.gregor.launcher.LogbackTrial")
                    .getMethod("check", Map.class, Path.class)
                    .invoke(null, environment, Path.of(distribution));
            mistake.ifPresent(line -> findings.warns(line.toString()));
        } catch (ReflectiveOperationException fault) {
            findings.unchecked(
                    "logback.xml: " + (fault instanceof InvocationTargetException ? fault.getCause() : fault), "");
        }
    }
}
