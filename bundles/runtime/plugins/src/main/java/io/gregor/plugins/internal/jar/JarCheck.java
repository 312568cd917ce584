package io.gregor.plugins.internal.jar;

import java.io.IOException;
import java.nio.file.Path;

/** A check that a jar must pass before installation. Called on the deployer thread. */
public interface JarCheck {
    /**
     * Checks a jar.
     *
     * @param jar a complete, private copy of the jar
     * @throws RefusedChangeException if the jar must not be installed
     * @throws IOException if it cannot be read
     */
    void check(Path jar) throws RefusedChangeException, IOException;
}
