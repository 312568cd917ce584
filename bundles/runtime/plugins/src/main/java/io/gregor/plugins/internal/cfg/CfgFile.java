package io.gregor.plugins.internal.cfg;

import io.gregor.internal.node.Assignment;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.shared.properties.PropertiesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Reads a {@code PID.cfg}. A refusal names the line and never quotes it, because it may hold a secret. Immutable. */
public final class CfgFile {
    static final String ENDING = ".cfg";

    private static final int MOST_BYTES = 1024 * 1024;
    private static final Pattern KEY_AND_SEPARATOR =
            Pattern.compile("\\s*+[\\p{L}\\p{N}_.$][\\p{L}\\p{N}_.$/@*+~\\[\\]-]*+\\s*+[=:]");
    private static final Pattern LOST_BACKSLASH = Pattern.compile("\\\\[^tnrfu\"'=:#! \n]");

    /** Other formats drop quotes and a comment, and nobody can look up what has become of a secret value. */
    private static final Pattern AMBIGUOUS = Pattern.compile("^\\s*+(\"[^\"]*+\"|'[^']*+')\\s*+$|\\S[ \t]++#");

    private CfgFile() {}

    /** Whether this is the name of such a file. Editors keep locks and backups under hidden names. */
    public static boolean isName(String name) {
        return name.endsWith(ENDING) && !name.startsWith(".");
    }

    /** The PID that a file with such a name configures. */
    public static String pid(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.substring(0, name.length() - ENDING.length());
    }

    /** The values by key. Of a repeated key, the last one counts. */
    public static Map<String, String> read(Path file) throws RefusedChangeException, IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > MOST_BYTES) {
            throw new RefusedChangeException(
                    "it is not a regular file of at most bytes=" + MOST_BYTES,
                    "keep large data in a file of its own, and give the plugin its path");
        }
        Map<String, String> values = new TreeMap<>();
        Map<String, Assignment> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Assignment one : assignments(file)) {
            check(one, spellings.put(one.key(), one));
            values.put(one.key(), withoutTrailingBlanks(one));
        }
        return values;
    }

    private static List<Assignment> assignments(Path file) throws RefusedChangeException, IOException {
        try {
            return PropertiesFile.read(file);
        } catch (ConfigException malformed) {
            // The reader's message quotes the beginning of the line, and ends with its number.
            String message = String.valueOf(malformed.getMessage());
            throw new RefusedChangeException(
                    "line=" + message.substring(message.lastIndexOf(' ') + 1, message.length() - 1)
                            + " is not text, or has an invalid escape",
                    "save the file as UTF-8, and write \\\\ for a backslash");
        }
    }

    private static void check(Assignment one, @Nullable Assignment earlier) throws RefusedChangeException {
        String line = "line=" + one.line();
        Matcher key = KEY_AND_SEPARATOR.matcher(one.source());
        if (!key.lookingAt()) {
            throw new RefusedChangeException(
                    line + " is not KEY=VALUE", "begin a comment with #, and end a line that goes on with \\");
        }
        if (LOST_BACKSLASH.matcher(one.source().replace("\\\\", "")).find()) {
            throw new RefusedChangeException(
                    line + " has a single backslash, which would be dropped", "write \\\\ for a backslash");
        }
        if (AMBIGUOUS.matcher(one.source().substring(key.end())).find()) {
            throw new RefusedChangeException(
                    line + " has quotes or a comment, which would be part of the value",
                    "remove them, or put \\ before a quote or # that belongs to it");
        }
        if (earlier != null && !earlier.key().equals(one.key())) {
            throw new RefusedChangeException(
                    line + " has the key of line=" + earlier.line() + " in another case",
                    "delete one of them, because OSGi ignores the case of keys");
        }
    }

    /** Nobody sees the blanks at the end of a line, so they count only if they are escaped. */
    private static String withoutTrailingBlanks(Assignment one) {
        String visible = one.source().stripTrailing();
        int blanks =
                visible.replace("\\\\", "").endsWith("\\") ? 0 : one.source().length() - visible.length();
        return one.value().substring(0, Math.max(0, one.value().length() - blanks));
    }
}
