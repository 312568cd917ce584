package io.gregor.tools.check;

import java.io.File;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;

/**
 * What a plugin's class refers to, directly or through other classes, and does not get from Gregor. Classes that it
 * loads by name are not seen. Immutable.
 *
 * @param core classes of Kafka's Scala core
 * @param absent classes of Kafka's Java packages that Gregor's libraries do not have
 * @param libraries the names of other jars
 * @param elsewhere the names of those that are not in the same directory or plugin
 */
record PluginNeeds(Set<String> core, Set<String> absent, Set<String> libraries, Set<String> elsewhere) {
    /** The libraries that a plain jar gets from the engine and the launcher. */
    private static final Pattern EXPORTED = Pattern.compile(
            "(javax?|kafka|net\\.jpountz|org\\.(apache\\.(kafka|commons)|slf4j|HdrHistogram|pcollections|jose4j|xerial)"
                    + "|com\\.(yammer\\.metrics|google\\.re2j|fasterxml\\.jackson|github\\.(benmanes|luben)))\\..*");

    static PluginNeeds of(String className, JarFile own, Jars jars) throws IOException {
        PluginNeeds needs = new PluginNeeds(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        Set<String> seen = new HashSet<>(Set.of(className));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            String name = open.pop();
            if (EXPORTED.matcher(name).matches() && isAvailable(name)) {
                continue;
            }
            JarFile jar = jars.find(name, own).orElse(null);
            String file = jar == null ? "" : new File(jar.getName()).getName();
            if (name.startsWith("kafka.") && (jar == null || file.startsWith("kafka_2."))) {
                needs.core.add(name);
            } else if (name.startsWith("org.apache.kafka.") && !own.equals(jar)) {
                needs.absent.add(name);
            } else if (jar != null) {
                if (!own.equals(jar)) {
                    needs.libraries.add(file);
                }
                if (!jars.place(jar).equals(jars.place(own))) {
                    needs.elsewhere.add(file);
                }
                Jars.references(jar, name).stream().filter(seen::add).forEach(open::add);
            }
        }
        return needs;
    }

    /** Whether the class is on this command's class path. */
    static boolean isAvailable(String className) {
        return Utils.getContextOrKafkaClassLoader().getResource(Jars.entry(className)) != null;
    }
}
