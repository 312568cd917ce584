package io.gregor.itest.plugins.plain;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The library of the plugins in this package. It reads their version from a resource. */
public final class Edition {
    public static final String RESOURCE = "edition.txt";

    private Edition() {}

    /** Such as {@code 1}, or {@code bad-login} for a version whose login cannot be configured. */
    public static String name() {
        try (InputStream text = Edition.class.getResourceAsStream("/" + RESOURCE)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** Throws if this version is the one in which the part is broken. */
    public static void configure(String part) {
        if (name().equals("bad-" + part)) {
            throw new IllegalStateException("the " + part + " is broken");
        }
    }

    /** Appends the version and an event to {@code events.txt} in the node's home. */
    public static void tell(String event) {
        Path file = Path.of(System.getProperty("gregor.home"), "events.txt");
        try {
            Files.writeString(file, name() + " " + event + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
