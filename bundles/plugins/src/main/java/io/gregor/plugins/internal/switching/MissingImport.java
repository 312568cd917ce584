package io.gregor.plugins.internal.switching;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.osgi.framework.Version;

/** Explains an unresolved package import, from the filter of its requirement. */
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
     * Builds the refusal for the operator.
     *
     * @param here the versions in which this node exports the package; may be empty
     */
    static RefusedChangeException refuse(String filter, List<String> here) {
        String name = name(filter);
        if (here.isEmpty()) {
            return new RefusedChangeException(
                    "package missing: it needs " + name + ", which no bundle here exports",
                    "put its classes into the jar (bnd: -includepackage or -includeresource), or deploy the bundle that exports it;"
                            + " a plugin for Kafka goes into a folder in deploy/, with its libraries",
                    name);
        }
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
