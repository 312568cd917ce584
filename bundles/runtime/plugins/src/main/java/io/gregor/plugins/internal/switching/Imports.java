package io.gregor.plugins.internal.switching;

import java.security.Security;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;

/** Reads from the framework's wires which plugins import from which. Any thread. */
public final class Imports {
    private static final Pattern OF_THE_NODE = Pattern.compile("io\\.gregor\\.|org\\.apache\\.kafka");
    private static final Pattern ANY_PACKAGE = Pattern.compile("(^|,)\\s*\\*");

    private Imports() {}

    /** Whether the deployer has installed this bundle, and it is still installed. */
    public static boolean isPlugin(Bundle bundle) {
        return bundle.getState() != Bundle.UNINSTALLED
                && String.valueOf(bundle.getLocation()).startsWith(BundleInstaller.LOCATION);
    }

    /** The sorted names of the other plugins that import from this bundle, with commas; empty if there is none. */
    public static String dependents(@Nullable Bundle library) {
        return wires(library, wiring -> wiring.getProvidedWires(null))
                .map(wire -> wire.getRequirer().getBundle())
                .filter(other -> isPlugin(other) && !other.equals(library))
                .map(Bundle::getSymbolicName)
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
    }

    /** The sorted names of the plugins that import something from these libraries which none of their successors offers. */
    public static Set<String> unmet(List<Bundle> libraries, List<Bundle> successors) {
        return libraries.stream()
                .flatMap(library -> wires(library, wiring -> wiring.getProvidedWires(null)))
                .filter(wire -> successors.stream()
                        .flatMap(next -> next.adapt(BundleRevision.class).getDeclaredCapabilities(null).stream())
                        .noneMatch(wire.getRequirement()::matches))
                .map(wire -> wire.getRequirer().getBundle())
                .filter(Imports::isPlugin)
                .map(Bundle::getSymbolicName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether this version of a library offers something that the importer has from another version. */
    public static boolean wouldMove(Bundle importer, Bundle next) {
        return fromLibraries(importer, null)
                .filter(wire -> !wire.getProvider().getBundle().equals(next)
                        && wire.getProvider().getSymbolicName().equals(next.getSymbolicName()))
                .anyMatch(wire -> next.adapt(BundleRevision.class).getDeclaredCapabilities(null).stream()
                        .anyMatch(wire.getRequirement()::matches));
    }

    /** The plugins that these bundles import from, directly or through others, in the order of their installation. */
    public static Set<Bundle> librariesOf(Collection<Bundle> bundles) {
        Set<Bundle> found = new TreeSet<>();
        bundles.forEach(one -> collect(one, found));
        return found;
    }

    /** The wires from this bundle to other plugins, in one namespace or in all. */
    public static Stream<BundleWire> fromLibraries(Bundle importer, @Nullable String namespace) {
        return wires(importer, wiring -> wiring.getRequiredWires(namespace)).filter(wire -> {
            Bundle library = wire.getProvider().getBundle();
            return isPlugin(library) && !library.equals(importer);
        });
    }

    private static void collect(Bundle importer, Set<Bundle> found) {
        for (BundleWire wire : fromLibraries(importer, null).toList()) {
            Bundle library = wire.getProvider().getBundle();
            if (found.add(library)) {
                collect(library, found);
            }
        }
    }

    /**
     * Whether the bundle offers the node nothing, so that it can run beside its successor without serving. What an activator
     * does with a wildcard import or with SASL shows only once it has run, because many drivers have these imports too.
     */
    public static boolean isOnlyLibrary(Bundle bundle) {
        return !namesTheNode(bundle) && !mayFindTheNode(bundle) && !servesLogins(bundle);
    }

    private static boolean namesTheNode(Bundle bundle) {
        return Stream.of(Constants.IMPORT_PACKAGE, Constants.DYNAMICIMPORT_PACKAGE, Constants.REQUIRE_BUNDLE)
                .anyMatch(name -> OF_THE_NODE.matcher(header(bundle, name)).find());
    }

    /** A component may load its classes at any time. */
    private static boolean mayFindTheNode(Bundle bundle) {
        return ANY_PACKAGE
                        .matcher(header(bundle, Constants.DYNAMICIMPORT_PACKAGE))
                        .find()
                && (!header(bundle, "Service-Component").isEmpty()
                        || wires(bundle, wiring -> wiring.getRequiredWires(PackageNamespace.PACKAGE_NAMESPACE))
                                .anyMatch(wire -> OF_THE_NODE
                                        .matcher(name(wire.getCapability()))
                                        .find()));
    }

    private static boolean servesLogins(Bundle bundle) {
        return Stream.of(Security.getProviders())
                .filter(provider -> bundle.equals(FrameworkUtil.getBundle(provider.getClass())))
                .flatMap(provider -> provider.getServices().stream())
                .anyMatch(service -> service.getType().equals("SaslServerFactory"));
    }

    /** The name of the package or bundle that is offered. */
    public static String name(BundleCapability offer) {
        return String.valueOf(offer.getAttributes().get(offer.getNamespace()));
    }

    private static String header(Bundle bundle, String name) {
        return Objects.requireNonNullElse(bundle.getHeaders("").get(name), "");
    }

    private static Stream<BundleWire> wires(@Nullable Bundle bundle, Function<BundleWiring, List<BundleWire>> which) {
        return Optional.ofNullable(bundle).map(one -> one.adapt(BundleWiring.class)).map(which).stream()
                .flatMap(List::stream);
    }
}
