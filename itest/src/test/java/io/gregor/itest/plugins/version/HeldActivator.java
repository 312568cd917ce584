package io.gregor.itest.plugins.version;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** Creates {@link #FILE} in the node's home, and returns from {@code start} once that is deleted. Immutable. */
public final class HeldActivator implements BundleActivator {
    public static final String FILE = "held";

    @Override
    public void start(BundleContext context) throws IOException {
        Path held = Files.createFile(Path.of(context.getProperty("gregor.home"), FILE));
        while (Files.exists(held)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    @Override
    public void stop(BundleContext context) {
        // it holds nothing
    }
}
