package io.gregor.internal.plugin;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.osgi.framework.Bundle;

/**
 * The bundles that were installed by hand, as with {@code felix:install}. They last until the node stops. The rule for
 * them is a service of {@code plugins}. Shared: any thread.
 */
public interface ManualBundles {
    /** How the reason of such a bundle in {@link Plugins#list} begins. */
    String REASON = "installed by hand";

    /** The locations that the node itself gives: to plugins, to the distribution's bundles, and to their updates. */
    Pattern OWN_LOCATION =
            Pattern.compile("(?s)plugin:.*|(reference|classpath):file:.*/bundles/\\d\\d/[^/]+|file:.*#\\d+");

    /**
     * Prepares the node for the jar at a URL, before it is installed. Reads and checks it if signatures are required.
     *
     * @throws IllegalArgumentException with the reason and the way out, if it must not be installed
     */
    void admit(String location);

    /** Whether the bundle is one of them. */
    static boolean contain(Bundle bundle) {
        return bundle.getBundleId() != 0
                && !OWN_LOCATION.matcher(bundle.getLocation()).matches();
    }

    /** Its symbolic name, or else the name of its file. */
    static String name(Bundle bundle) {
        String name = bundle.getSymbolicName();
        return name == null ? String.valueOf(file(bundle).getFileName()) : name;
    }

    /** The path in its location, without the login, the host and the query of a URL. */
    static Path file(Bundle bundle) {
        String path = bundle.getLocation()
                .replaceFirst("(?s)[?#].*", "")
                .replaceFirst("^[\\w:+.-]*:(//[^/]*)?", "")
                .replaceAll("\\p{Cntrl}", "");
        return Path.of(path.replace("/", "").isEmpty() ? "bundle-" + bundle.getBundleId() : path);
    }
}
