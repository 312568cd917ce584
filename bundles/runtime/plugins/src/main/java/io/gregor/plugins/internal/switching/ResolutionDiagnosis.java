package io.gregor.plugins.internal.switching;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.namespace.ExecutionEnvironmentNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;

/** Explains to the operator why a bundle does not resolve. Immutable. */
final class ResolutionDiagnosis {
    private final BundleContext context;

    ResolutionDiagnosis(BundleContext context) {
        this.context = context;
    }

    /** Describes all packages that no installed bundle exports, or else the first other unmet requirement. */
    RefusedChangeException reason(Bundle bundle, String fromFramework) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        if (revision == null) {
            return new RefusedChangeException("it does not resolve: " + fromFramework, "rebuild it");
        }
        List<BundleRequirement> unmet = revision.getDeclaredRequirements(null).stream()
                .filter(need -> isMandatory(need) && offers(need.getNamespace()).noneMatch(need::matches))
                .toList();
        Map<String, List<String>> imports = new TreeMap<>();
        unmet.stream()
                .filter(need -> need.getNamespace().equals(PackageNamespace.PACKAGE_NAMESPACE))
                .forEach(need -> imports.put(filter(need), exportedVersions(MissingImport.name(filter(need)))));
        if (!unmet.isEmpty()) {
            return imports.isEmpty() ? missing(unmet.get(0)) : MissingImport.refuse(imports);
        }
        return new SecondCopies(offers(PackageNamespace.PACKAGE_NAMESPACE).toList())
                .reason(bundle)
                .orElseGet(() -> new RefusedChangeException(
                        "it does not resolve: " + fromFramework,
                        "its packages cannot be used together: deploy versions of it and its libraries that fit each other and this node",
                        PackageNamespace.PACKAGE_NAMESPACE));
    }

    static boolean isMandatory(BundleRequirement need) {
        String effective = need.getDirectives().get(Constants.EFFECTIVE_DIRECTIVE);
        return !Constants.RESOLUTION_OPTIONAL.equals(need.getDirectives().get(Constants.RESOLUTION_DIRECTIVE))
                && !"dynamic".equals(need.getDirectives().get(Constants.RESOLUTION_DIRECTIVE))
                && (effective == null || Constants.EFFECTIVE_RESOLVE.equals(effective));
    }

    private Stream<BundleCapability> offers(String namespace) {
        return Stream.of(context.getBundles())
                .map(bundle -> bundle.adapt(BundleRevision.class))
                .filter(revision -> revision != null)
                .flatMap(revision -> revision.getDeclaredCapabilities(namespace).stream());
    }

    private static String filter(BundleRequirement need) {
        return String.valueOf(need.getDirectives().get(Constants.FILTER_DIRECTIVE));
    }

    private static RefusedChangeException missing(BundleRequirement need) {
        String filter = filter(need);
        return switch (need.getNamespace()) {
            case ExecutionEnvironmentNamespace.EXECUTION_ENVIRONMENT_NAMESPACE ->
                new RefusedChangeException(
                        "it is built for another Java: needs=" + filter + " here="
                                + Runtime.version().feature(),
                        "build it with --release " + Runtime.version().feature()
                                + " or lower, or run the node on that Java");
            default ->
                new RefusedChangeException(
                        "it needs what no bundle here offers: namespace=" + need.getNamespace() + " filter=" + filter,
                        "deploy the bundle that offers it first, or build without it",
                        need.getNamespace());
        };
    }

    private List<String> exportedVersions(String name) {
        return offers(PackageNamespace.PACKAGE_NAMESPACE)
                .filter(offer -> name.equals(offer.getAttributes().get(PackageNamespace.PACKAGE_NAMESPACE)))
                .map(offer -> String.valueOf(offer.getAttributes().get(Constants.VERSION_ATTRIBUTE)))
                .distinct()
                .toList();
    }
}
