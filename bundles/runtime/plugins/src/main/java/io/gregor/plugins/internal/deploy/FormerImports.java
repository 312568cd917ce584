package io.gregor.plugins.internal.deploy;

import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.plugins.internal.switching.Imports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.namespace.BundleNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleWiring;

/**
 * Which version of a library each plugin has imported from. A range may accept versions with which the plugin fails, so the
 * node does not rely on it alone when it resolves a working plugin again. Immutable.
 */
record FormerImports(Set<Wire> wires) {
    static final FormerImports NONE = new FormerImports(Set.of());

    private static final Pattern UPPER_END = Pattern.compile("\\(!\\([a-z-]*version>=|(?<!!)\\([a-z-]*version<=");

    /** The bundles go by their {@link #name}, and the need is the name of a package or a bundle. */
    record Wire(String importer, String need, String library) {
        static Wire of(Bundle importer, BundleCapability offer) {
            return new Wire(
                    name(importer),
                    Imports.name(offer),
                    name(offer.getRevision().getBundle()));
        }
    }

    /** Names a version in the record, and the file of its copy. */
    static String name(Bundle bundle) {
        return (bundle.getSymbolicName() + "-" + bundle.getVersion()).replaceAll("^\\.|[^\\w.-]", "_") + ".jar";
    }

    static FormerImports read(Path file) throws IOException {
        if (Files.notExists(file)) {
            return NONE;
        }
        return new FormerImports(Files.readAllLines(file).stream()
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length == 3)
                .map(words -> new Wire(words[0], words[1], words[2]))
                .collect(Collectors.toUnmodifiableSet()));
    }

    /** Replaces the file durably and atomically. */
    void write(Path file) throws IOException {
        String text = wires.stream()
                .map(wire -> wire.importer() + " " + wire.need() + " " + wire.library() + "\n")
                .sorted()
                .collect(Collectors.joining());
        Path part = file.resolveSibling("." + file.getFileName() + ".part");
        Files.deleteIfExists(part);
        PluginFolder.write(part, Utils.utf8(text));
        Utils.flushFileIfExists(part);
        Utils.atomicMoveWithFallback(part, file);
    }

    /**
     * Takes the present wires of those bundles that are resolved. Of two with one name and version, the later counts.
     *
     * @param forgetsOthers whether the wires of all other importers are dropped
     */
    FormerImports with(List<Bundle> installed, boolean forgetsOthers) {
        Map<String, List<Wire>> byImporter = new HashMap<>();
        if (!forgetsOthers) {
            byImporter.putAll(wires.stream().collect(Collectors.groupingBy(Wire::importer)));
        }
        for (Bundle importer : installed) {
            if (importer.adapt(BundleWiring.class) != null) {
                byImporter.put(name(importer), wiresOf(importer));
            }
        }
        return new FormerImports(
                byImporter.values().stream().flatMap(List::stream).collect(Collectors.toUnmodifiableSet()));
    }

    private static List<Wire> wiresOf(Bundle importer) {
        return Stream.of(PackageNamespace.PACKAGE_NAMESPACE, BundleNamespace.BUNDLE_NAMESPACE)
                .flatMap(namespace -> Imports.fromLibraries(importer, namespace))
                .map(wire -> Wire.of(importer, wire.getCapability()))
                .toList();
    }

    /** Whether a plugin has imported from the version with this {@link #name}. */
    boolean hasLibrary(String name) {
        return wires.stream().anyMatch(wire -> wire.library().equals(name));
    }

    /** Leaves only the live successor of the version that has met this need, or else that version. Returns false if none has. */
    boolean narrow(BundleRequirement need, Collection<BundleCapability> offers, List<Bundle> retained) {
        Bundle former = offers.stream()
                .filter(offer -> wires.contains(Wire.of(need.getRevision().getBundle(), offer)))
                .map(offer -> offer.getRevision().getBundle())
                .findFirst()
                .orElse(null);
        if (former == null) {
            return false;
        }
        Bundle chosen = offers.stream()
                .map(offer -> offer.getRevision().getBundle())
                .filter(other -> !retained.contains(other) && succeeds(other, former, need))
                .findFirst()
                .orElse(former);
        offers.removeIf(offer -> !offer.getRevision().getBundle().equals(chosen));
        return true;
    }

    /** A range with an upper end vouches for a later major version. None vouches for an earlier version. */
    private static boolean succeeds(Bundle next, Bundle former, BundleRequirement need) {
        String filter = String.valueOf(need.getDirectives().get(Constants.FILTER_DIRECTIVE));
        boolean hasUpperEnd = UPPER_END.matcher(filter).find();
        return former.getSymbolicName().equals(next.getSymbolicName())
                && next.getVersion().compareTo(former.getVersion()) >= 0
                && (hasUpperEnd
                        || next.getVersion().getMajor() == former.getVersion().getMajor());
    }

    /** Has the framework wire the dynamic imports that were in use. A search in a package does that, and runs no code. */
    void wireDynamic(Bundle importer) {
        if (importer.getHeaders("").get(Constants.DYNAMICIMPORT_PACKAGE) != null) {
            String name = name(importer);
            wires.stream()
                    .filter(wire -> wire.importer().equals(name))
                    .forEach(wire -> importer.getResource(wire.need().replace('.', '/') + "/package-info.class"));
        }
    }
}
