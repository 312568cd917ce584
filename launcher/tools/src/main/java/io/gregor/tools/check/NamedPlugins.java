package io.gregor.tools.check;

import io.gregor.node.internal.config.KnownKeys;
import io.gregor.node.internal.config.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.jspecify.annotations.Nullable;

/** Finds the jar of each class that settings name, and tells what it takes to run in Gregor. Owned by the main thread. */
final class NamedPlugins {
    private static final Pattern NAMES_CLASSES = Pattern.compile(
            "(?!rsm\\.|rlmm\\.|group\\.share\\.(persister|dlq)).*\\.(class|class\\.name|assignors)|metric\\.reporters|security\\.providers");
    private static final Pattern CLASS_NAME = Pattern.compile("(?:[\\w$]++\\.)++[\\w$]++");
    private static final Pattern LOGIN_MODULE =
            Pattern.compile("(?im)(?:^|[{;])\\h*+(" + CLASS_NAME + ")\\s+(required|requisite|sufficient|optional)\\b");
    private static final Pattern SERVER_SECTION = Pattern.compile("(?s)KafkaServer\\s*\\{.*?(?:}\\s*;|\\z)");
    private static final String MANUAL = " (docs/operate/plugins.md)";

    private final Jars deployed;
    private final @Nullable Jars ofKafka;
    private final Path deploy;
    private final Findings findings;

    /** Without Kafka's jars, a missing class is left to the rules of a start. */
    NamedPlugins(Jars deployed, @Nullable Jars ofKafka, Path deploy, Findings findings) {
        this.deployed = deployed;
        this.ofKafka = ofKafka;
        this.deploy = deploy;
        this.findings = findings;
    }

    /** Checks these values of the settings, and returns the keys with a class that cannot be used. */
    Set<String> check(Map<String, String> values, Settings settings) {
        Set<String> unusable = new TreeSet<>();
        values.forEach((key, value) -> {
            if (KnownKeys.isKnown(key) && isSearched(key, settings.values())) {
                for (String name : classes(key, value)) {
                    if (!isUsable(name, key + " names " + name + " (" + settings.place(key) + ")")) {
                        unusable.add(key);
                    }
                }
            }
        });
        return unusable;
    }

    /** Whether the login modules of the broker's sections in a JAAS file can be used. */
    boolean checkJaas(Path file) {
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1).replaceAll("(?s)/\\*.*?(?:\\*/|\\z)", "");
            boolean areUsable = true;
            for (String name : SERVER_SECTION
                    .matcher(text)
                    .results()
                    .flatMap(section -> modules(section.group()).stream())
                    .toList()) {
                areUsable &= isUsable(name, file + " names " + name);
            }
            return areUsable;
        } catch (IOException unreadable) {
            findings.unchecked(
                    "the JAAS file: " + unreadable, "correct -D" + Launch.JAAS_FILE + ", or check as the node's user");
            return true;
        }
    }

    /** A class of remote storage may have a class path of its own, as in Kafka. */
    private static boolean isSearched(String key, Map<String, String> values) {
        return !key.startsWith("remote.log.")
                || (Boolean.parseBoolean(values.getOrDefault("remote.log.storage.system.enable", "")
                                .strip())
                        && values.getOrDefault(key.replace(".name", ".path"), "")
                                .isBlank());
    }

    private static List<String> classes(String key, String value) {
        if (key.endsWith(SaslConfigs.SASL_JAAS_CONFIG)) {
            return modules(value);
        }
        return NAMES_CLASSES.matcher(key).matches()
                ? Stream.of(value.split(","))
                        .map(String::strip)
                        .filter(CLASS_NAME.asMatchPredicate())
                        .toList()
                : List.of();
    }

    private static List<String> modules(String jaas) {
        return LOGIN_MODULE
                .matcher(jaas)
                .results()
                .map(module -> module.group(1))
                .toList();
    }

    private boolean isUsable(String name, String subject) {
        try {
            Optional<JarFile> jar = deployed.find(name);
            if (jar.isPresent()) {
                return isUsable(name, subject, jar.get(), deployed);
            }
            // The rules of a start name the successor of ZooKeeper's authorizers.
            if (ofKafka == null
                    || PluginNeeds.isAvailable(name)
                    || name.matches("kafka\\.security\\..*AclAuthorizer")) {
                return true;
            }
            jar = ofKafka.find(name);
            if (jar.isPresent()) {
                return isUsable(name, subject, jar.get(), ofKafka);
            }
            findings.stops(
                    subject + ", which is in none of the jars that were found",
                    "put its jar into " + deploy
                            + "; with --pid or --kafka-home, this check finds and examines Kafka's jar");
        } catch (IOException unreadable) {
            findings.stops(subject + ", whose jar cannot be read: " + unreadable, "replace the jar");
        }
        return false;
    }

    private boolean isUsable(String name, String subject, JarFile jar, Jars jars) throws IOException {
        PluginNeeds needs = PluginNeeds.of(name, jar, jars);
        String found = subject + ": " + jar.getName();
        boolean isBundle = !Jars.header(jar, "Bundle-SymbolicName").isEmpty()
                && !Jars.header(jar, "Bundle-ManifestVersion").isEmpty();
        if (jars.equals(deployed)) {
            boolean isOwnBundle = isBundle && !Files.isDirectory(jars.place(jar));
            findings.fine(found + (isOwnBundle ? " is a bundle" : " is a plugin for Kafka"));
            if (!isOwnBundle && !needs.elsewhere().isEmpty()) {
                findings.warns(jar.getName() + " may not see the jars of other plugins that it uses: "
                        + String.join(", ", needs.elsewhere()) + "; put them into one folder with it" + MANUAL);
            }
            Stream.of(needs.core(), needs.absent())
                    .filter(classes -> !classes.isEmpty())
                    .forEach(classes -> findings.warns(jar.getName()
                            + " fails where it uses classes that Gregor does not have: " + Findings.some(classes)));
            return true;
        }
        if (!needs.core().isEmpty()) {
            findings.stops(
                    found + " needs Kafka's Scala core, which Gregor does not have: " + Findings.some(needs.core()),
                    "use a version that needs only Kafka's Java libraries, or do without the plugin");
        } else if (!needs.absent().isEmpty()) {
            findings.stops(
                    found + " needs classes that Gregor's Kafka libraries do not have: "
                            + Findings.some(needs.absent()),
                    "use a version for Kafka " + AppInfoParser.getVersion() + ", in " + deploy + MANUAL);
        } else {
            String libraries =
                    needs.libraries().isEmpty() ? "" : ", with what it uses: " + String.join(", ", needs.libraries());
            findings.stops(
                    found + " is on Kafka's class path, which Gregor does not read",
                    "copy it into " + (isBundle || !libraries.isEmpty() ? "a folder in " : "") + deploy + libraries
                            + MANUAL);
        }
        return false;
    }
}
