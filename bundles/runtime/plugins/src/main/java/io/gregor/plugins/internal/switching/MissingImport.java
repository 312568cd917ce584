package io.gregor.plugins.internal.switching;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.osgi.framework.Version;

/** Explains unresolved package imports, from the filters of their requirements. */
final class MissingImport {
    private static final Pattern NAME = Pattern.compile("\\(osgi\\.wiring\\.package=([^)]+)\\)");
    private static final Pattern LOWEST = Pattern.compile("\\(version>=([^)]+)\\)");
    private static final Pattern ABOVE = Pattern.compile("\\(!\\(version>=([^)]+)\\)\\)");

    private MissingImport() {}

    /** The package's name. */
    static String name(String filter) {
        return first(NAME, filter, filter);
    }

    /** The accepted version range, such as {@code [1.0.0,2.0.0)}. */
    static String versions(String filter) {
        String above = first(ABOVE, filter, "");
        String lowest = first(LOWEST, ABOVE.matcher(filter).replaceAll(""), "0");
        return above.isEmpty() ? lowest + " or higher" : "[" + lowest + "," + above + ")";
    }

    /**
     * Builds one refusal for all imports that do not resolve.
     *
     * @param imports by its filter, the versions in which this node exports each package, if any
     */
    static RefusedChangeException refuse(Map<String, List<String>> imports) {
        Set<String> absent = new TreeSet<>();
        List<RefusedChangeException> all = new ArrayList<>();
        imports.forEach((filter, here) -> {
            if (here.isEmpty()) {
                absent.add(name(filter));
            } else {
                all.add(wrongVersion(filter, here));
            }
        });
        if (!absent.isEmpty()) {
            all.add(
                    0,
                    new RefusedChangeException(
                            "package missing: it needs " + String.join(", ", absent) + ", which no bundle here exports",
                            "embed its libraries, as the archetype does with each dependency that is not provided, or deploy the bundles that export them;"
                                    + " a plugin for Kafka goes into a folder in deploy/, with its libraries",
                            absent.iterator().next()));
        }
        return new RefusedChangeException(
                all.stream().map(RefusedChangeException::reason).collect(Collectors.joining("; ")),
                all.stream().map(RefusedChangeException::advice).collect(Collectors.joining("; ")),
                all.get(0).missingPackage());
    }

    private static RefusedChangeException wrongVersion(String filter, List<String> here) {
        String name = name(filter);
        List<String> ascending = here.stream()
                .sorted(Comparator.comparing(Version::parseVersion))
                .toList();
        return new RefusedChangeException(
                "wrong version: it is built for " + name + " " + versions(filter) + ", this node has "
                        + String.join(" and ", ascending),
                "build it against " + name + " " + ascending.get(ascending.size() - 1),
                name);
    }

    private static String first(Pattern pattern, String text, String otherwise) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? matcher.group(1) : otherwise;
    }
}
