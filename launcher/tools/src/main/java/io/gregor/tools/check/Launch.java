package io.gregor.tools.check;

import io.gregor.node.internal.config.InvalidSettingsException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How a node's JVM is started: read from Kafka's process, or else from this command's environment. Immutable.
 *
 * @param directory the working directory
 * @param options the options of the JVM, whose values may be secret
 * @param overrides the {@code key=value} of each {@code --override}
 */
record Launch(Path directory, List<String> options, String classPath, List<String> overrides) {
    static final String JAAS_FILE = "java.security.auth.login.config";

    private static final List<String> VARIABLES = List.of(
            "KAFKA_HEAP_OPTS",
            "GREGOR_HEAP_OPTS",
            "KAFKA_JVM_PERFORMANCE_OPTS",
            "KAFKA_JMX_OPTS",
            "KAFKA_LOG4J_OPTS",
            "KAFKA_OPTS",
            "GREGOR_OPTS");

    private static final Pattern MAX_HEAP = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)(\\d{1,15})([kKmMgGtT]?)");
    private static final long DEFAULT_HEAP_BYTES = 1L << 30;
    private static final long LONG_REFERENCES_BYTES = 32L << 30;

    static Launch ofEnvironment(Map<String, String> environment) {
        List<String> options = VARIABLES.stream()
                .flatMap(name -> Stream.of(environment.getOrDefault(name, "").split("\\s+")))
                .toList();
        return new Launch(Path.of("").toAbsolutePath(), options, environment.getOrDefault("CLASSPATH", ""), List.of());
    }

    /** Reads {@code /proc/PID}. The JDK's {@link ProcessHandle} cuts off a command line as long as Kafka's. */
    static Launch ofProcess(Path process) {
        String pid = "--pid=" + process.getFileName();
        try {
            List<String> words = List.of(
                    new String(Files.readAllBytes(process.resolve("cmdline")), StandardCharsets.UTF_8).split("\0"));
            int main = words.indexOf("kafka.Kafka");
            if (main < 1) {
                throw new InvalidSettingsException(pid + " is not a Kafka node; pgrep -f kafka.Kafka lists those");
            }
            List<String> options = words.subList(1, main);
            return new Launch(
                    process.resolve("cwd").toRealPath(),
                    options,
                    String.join(File.pathSeparator, values(options, "-cp", "-classpath", "--class-path")),
                    values(words.subList(main, words.size()), "--override"));
        } catch (IOException unreadable) {
            throw new InvalidSettingsException(
                    pid + " cannot be read in " + process + "; name a running process, and check as its user");
        }
    }

    private static List<String> values(List<String> words, String... names) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            String[] option = words.get(i).split("=", 2);
            if (List.of(names).contains(option[0]) && (option.length == 2 || i + 1 < words.size())) {
                values.add(option.length == 2 ? option[1] : words.get(i + 1));
            }
        }
        return values;
    }

    /** The system properties that the options set. */
    Map<String, String> properties() {
        Map<String, String> properties = new TreeMap<>();
        options.stream()
                .filter(option -> option.startsWith("-D"))
                .map(option -> option.substring(2).split("=", 2))
                .forEach(pair -> properties.put(pair[0], pair.length == 2 ? pair[1] : ""));
        return properties;
    }

    /** The heap that Gregor has with these options; -1 if the JVM chooses it. */
    long maxHeapBytes() {
        boolean isChosen =
                options.stream().anyMatch(option -> option.matches("(-Xms|-XX:(Initial|Max)(RAM|HeapSize)).*"));
        long bytes = isChosen ? -1 : DEFAULT_HEAP_BYTES;
        for (String option : options) {
            Matcher size = MAX_HEAP.matcher(option);
            if (size.matches()) {
                bytes = Long.parseLong(size.group(1))
                        << (10 * " kmgt".indexOf(size.group(2).toLowerCase(Locale.ROOT)));
            }
        }
        return bytes;
    }

    boolean hasShortReferences() {
        return maxHeapBytes() < LONG_REFERENCES_BYTES
                && !options.contains("-XX:+UseZGC")
                && !options.contains("-XX:-UseCompressedOops");
    }

    Optional<Path> jaasFile() {
        return Optional.ofNullable(properties().get(JAAS_FILE))
                .map(name -> directory.resolve(name.replaceFirst("^=?(file:)?", "")));
    }

    /** Sets in this JVM the properties that the rules of a start depend on. */
    void applyProperties() {
        jaasFile().ifPresent(file -> System.setProperty(JAAS_FILE, file.toString()));
        properties().forEach((name, value) -> {
            if (name.startsWith("org.apache.kafka.")) {
                System.setProperty(name, value);
            }
        });
    }

    @Override
    public String toString() {
        return "launch in " + directory;
    }
}
