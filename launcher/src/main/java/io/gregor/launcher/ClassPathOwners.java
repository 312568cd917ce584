package io.gregor.launcher;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.connect.FrameworkUtilHelper;

/**
 * Tells {@code FrameworkUtil.getBundle} which {@link ClassPathBundle} has a class, since its class loader cannot.
 * Shared: any thread. The service loader creates one instance, and each framework activates another.
 */
public final class ClassPathOwners implements FrameworkUtilHelper, BundleActivator {
    private static final List<Owners> FRAMEWORKS = new CopyOnWriteArrayList<>();

    /** For the service loader. */
    public ClassPathOwners() {}

    @Override
    public void start(BundleContext framework) {
        FRAMEWORKS.add(new Owners(framework));
    }

    @Override
    public void stop(BundleContext framework) {
        FRAMEWORKS.removeIf(owners -> owners.framework.equals(framework));
    }

    @Override
    public Optional<Bundle> getBundle(Class<?> type) {
        if (!ClassLoader.getSystemClassLoader().equals(type.getClassLoader())) {
            return Optional.empty();
        }
        return FRAMEWORKS.stream().flatMap(owners -> owners.get(type).stream()).findFirst();
    }

    /** Remembers the answers of one framework, because the transport asks for each connection. Shared: any thread. */
    private static final class Owners extends ClassValue<Optional<Bundle>> {
        private final BundleContext framework;

        Owners(BundleContext framework) {
            this.framework = framework;
        }

        @Override
        protected Optional<Bundle> computeValue(Class<?> type) {
            String file = type.getNestHost().getName().replace('.', '/') + ".class";
            return Stream.of(framework.getBundles())
                    .filter(bundle -> bundle.getLocation().startsWith(PlacedBundle.ON_CLASS_PATH))
                    .filter(bundle -> bundle.getEntry(file) != null)
                    .findFirst();
        }
    }
}
