package io.gregor.launcher;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.connect.ConnectContent;
import org.osgi.framework.connect.ConnectModule;
import org.osgi.framework.connect.ModuleConnector;

/**
 * A bundle whose jar is on the class path of the process. The framework treats it like any other, but takes its classes
 * from the application class loader (OSGi Core 8, chapter 60). Only for that loader does the JVM archive lambdas, and
 * load an archived class without reading the jar. Shared: any thread.
 */
final class ClassPathBundle implements ConnectContent {
    private final Path jar;
    private volatile @Nullable ZipFile content;

    private ClassPathBundle(Path jar) {
        this.jar = jar;
    }

    @Override
    public void open() throws IOException {
        content = new ZipFile(jar.toFile());
    }

    @Override
    public void close() throws IOException {
        opened().close();
    }

    @Override
    public Optional<ClassLoader> getClassLoader() {
        return Optional.of(ClassLoader.getSystemClassLoader());
    }

    /** Empty, so that the framework reads the jar's manifest. */
    @Override
    public Optional<Map<String, String>> getHeaders() {
        return Optional.empty();
    }

    @Override
    public Iterable<String> getEntries() {
        return opened().stream().map(ZipEntry::getName).toList();
    }

    @Override
    public Optional<ConnectEntry> getEntry(String path) {
        ZipFile zip = opened();
        return Optional.ofNullable(zip.getEntry(path)).map(entry -> new Entry(zip, entry));
    }

    private ZipFile opened() {
        ZipFile zip = content;
        if (zip == null) {
            throw new IllegalStateException("the bundle is not open: jar=" + jar);
        }
        return zip;
    }

    private record Entry(ZipFile zip, ZipEntry entry) implements ConnectEntry {
        @Override
        public String getName() {
            return entry.getName();
        }

        @Override
        public long getContentLength() {
            return entry.getSize();
        }

        @Override
        public long getLastModified() {
            return entry.getTime();
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return zip.getInputStream(entry);
        }
    }

    /** Hands the framework those of the distribution's bundles that are on the class path. Immutable. */
    record Connector(List<PlacedBundle> bundles) implements ModuleConnector {
        @Override
        public void initialize(File storage, Map<String, String> configuration) {}

        @Override
        public Optional<ConnectModule> connect(String location) {
            return bundles.stream()
                    .filter(bundle ->
                            bundle.isOnClassPath() && bundle.location().equals(location))
                    .findFirst()
                    .map(bundle -> () -> new ClassPathBundle(bundle.jar()));
        }

        @Override
        public Optional<BundleActivator> newBundleActivator() {
            return Optional.of(new ClassPathOwners());
        }
    }
}
