package io.gregor.node.internal.config;

import io.gregor.internal.node.Assignment;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.metadata.properties.MetaPropertiesEnsemble;
import org.apache.kafka.raft.MetadataLogConfig;
import org.apache.kafka.server.config.ServerLogConfigs;

/**
 * Makes the configured directories absolute. Almost any text is a valid path, so a mistake here would put the data in
 * an unexpected place; it is refused. Data that is already where Kafka's literal reading of the settings puts it stays
 * in use, with a warning. Owned by the thread that reads the configuration.
 */
final class DirectorySettings {
    private static final String LOG_DIRS = ServerLogConfigs.LOG_DIRS_CONFIG;
    private static final String METADATA_LOG_DIR = MetadataLogConfig.METADATA_LOG_DIR_CONFIG;

    static final List<String> KEYS = List.of(
            LOG_DIRS, ServerLogConfigs.LOG_DIR_CONFIG, ServerLogConfigs.CORDONED_LOG_DIRS_CONFIG, METADATA_LOG_DIR);

    private final Settings settings;
    private final Path home;
    private final List<String> warnings = new ArrayList<>();

    DirectorySettings(Settings settings, Path home) {
        this.settings = settings;
        this.home = home;
    }

    /** Returns the value of each directory key that is set, with absolute paths. */
    Map<String, String> absolute() {
        Map<String, String> values = new HashMap<>();
        for (String key : KEYS) {
            if (settings.isSet(key)) {
                values.put(key, String.join(",", paths(key)));
            }
        }
        for (String key : KEYS) {
            formattedElsewhere(key).ifPresent(paths -> values.put(key, paths));
        }
        return values;
    }

    /** Refuses a value that looks like a mistake, unless directories of exactly that name exist. */
    void check() {
        for (String key : List.of(settings.effectiveKey(LOG_DIRS), METADATA_LOG_DIR)) {
            if (settings.isSet(key) && paths(key).equals(List.of(""))) {
                throw settings.refusal(key, "", "must not be empty: name a directory");
            }
            settings.typed(key).flatMap(ValueMistakes::in).ifPresent(claim -> {
                List<String> paths = paths(key);
                if (!isAnyFormatted(paths) && !paths.stream().map(Path::of).allMatch(Files::isDirectory)) {
                    throw settings.refusal(key, "", claim);
                }
                warnings.add(settings.describe(
                        key, claim + "; " + String.join(",", paths) + " exists and is used, so move its data first"));
            });
        }
    }

    /** Returns the warnings of the calls so far. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Kafka decodes the file as ISO-8859-1, and prefers {@code log.dirs} to a later {@code log.dir}. */
    private Optional<String> formattedElsewhere(String key) {
        String effective = settings.effectiveKey(key);
        Optional<Assignment> meant = settings.typed(effective);
        if (meant.isEmpty() || (settings.isSet(key) && !key.equals(effective))) {
            return Optional.empty();
        }
        Optional<String> elsewhere = settings.assignments().stream()
                .filter(typed -> typed.key().equals(key))
                .reduce((earlier, later) -> later)
                .map(Assignment::valueInKafka)
                .filter(literal -> !literal.equals(meant.get().value()))
                .map(literal -> paths(effective, literal))
                .filter(paths -> isAnyFormatted(paths) && !isAnyFormatted(paths(effective)))
                .map(paths -> String.join(",", paths));
        elsewhere.ifPresent(paths -> warnings.add(settings.describe(
                effective,
                "is not applied, because the data is in " + paths + ", which is how Kafka reads " + key
                        + ": move the data, or set " + key + " to the directories to use")));
        return elsewhere;
    }

    private static boolean isAnyFormatted(List<String> paths) {
        return paths.stream()
                .anyMatch(path -> Files.exists(Path.of(path, MetaPropertiesEnsemble.META_PROPERTIES_NAME)));
    }

    private List<String> paths(String key) {
        return paths(key, settings.values().getOrDefault(key, ""));
    }

    private List<String> paths(String key, String value) {
        try {
            return Stream.of(value.split(",", -1))
                    .map(String::strip)
                    .map(path -> path.isEmpty() || path.equals("*")
                            ? path
                            : home.resolve(path).normalize().toString())
                    .toList();
        } catch (InvalidPathException invalid) {
            throw settings.refusal(
                    key,
                    value,
                    "has characters that a path cannot have in this locale: remove them, or start with LC_ALL=C.UTF-8");
        }
    }
}
