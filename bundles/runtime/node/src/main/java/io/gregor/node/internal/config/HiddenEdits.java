package io.gregor.node.internal.config;

import io.gregor.shared.keys.InterBrokerKeys;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ListenerEntry;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.shared.listener.ListenerLists;
import io.gregor.shared.text.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.config.DynamicBrokerConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the edits of the configuration file that have no effect, because a stored value overrides them. A stored value
 * differs from the file on purpose, so only a later edit counts. To tell that across restarts, a file in the node's home
 * has a digest of each setting and listener as it was before it was overridden. Owned by the thread that reads the
 * configuration; any thread may call {@link #warnings}.
 */
public final class HiddenEdits {

    static final String FILE_NAME = "config-digests.properties";

    private static final Logger LOGGER = LoggerFactory.getLogger(HiddenEdits.class);
    private static final String KEY = "key=";
    private static final String LISTENER = "listener=";
    private static final String UNKNOWN = "unknown";

    private final Path path;

    /** By subject, which is {@code key=KEY} or {@code listener=NAME}. */
    private final Map<String, String> digests;

    private Map<String, String> saved;
    private Map<String, String> lastOfFile = Map.of();
    private Map<String, String> lastInEffect = Map.of();
    private volatile List<String> warnings = List.of();

    /** Reads the digests that the node's last run has left. */
    public HiddenEdits(Path home) {
        path = home.resolve(FILE_NAME);
        saved = read(path);
        digests = new TreeMap<>(saved);
    }

    private static Map<String, String> read(Path path) {
        try {
            return Files.exists(path) ? Utils.propsToStringMap(Utils.loadProps(path.toString())) : Map.of();
        } catch (IOException | IllegalArgumentException fault) {
            LOGGER.warn(
                    "earlier edits of the configuration file cannot be told: file={} reason={}",
                    path,
                    fault.toString());
            return Map.of();
        }
    }

    /** The result of the last {@link #update}. */
    public List<String> warnings() {
        return warnings;
    }

    /** Compares as {@link #find} does, logs what is new, and saves the digests. */
    public void update(Settings file, ListenerLayout layout) {
        List<String> found = find(file, layout);
        found.stream().filter(line -> !warnings.contains(line)).forEach(line -> LOGGER.warn("{}", line));
        warnings = found;
        // A deleted line may be meant to leave the key to the stored value, so it is reported only until the node
        // stops.
        Map<String, String> next = new TreeMap<>(digests);
        next.keySet().removeIf(subject -> !lastOfFile.containsKey(subject) && isForgotten(subject, layout));
        if (!next.equals(saved)) {
            saved = next;
            try {
                PrivateProperties.write(path, next, "Written by Gregor; see docs/operate/change-settings.md.");
            } catch (IOException fault) {
                LOGGER.warn(
                        "the next start cannot tell edits of the configuration file: file={} reason={}",
                        path,
                        fault.toString());
            }
        }
    }

    private static boolean isForgotten(String subject, ListenerLayout layout) {
        return subject.startsWith(KEY) || layout.source(name(subject)) == ListenerLayout.Source.CLUSTER;
    }

    /** Returns a line for each hidden edit, with the way out. The file's references must be resolved. Writes nothing. */
    public List<String> find(Settings file, ListenerLayout layout) {
        Map<String, String> ofFile = subjects(file, layout.ofFile());
        Map<String, String> inEffect = subjects(file.underStored(layout.cluster(), layout.expanded()), layout.lists());
        if (digests.isEmpty()) {
            ofFile.keySet()
                    .forEach(subject -> digests.put(
                            subject, isInDoubt(subject, layout) ? UNKNOWN : digest(subject, ofFile, layout.ofFile())));
        }
        Set<String> subjects = new TreeSet<>(digests.keySet());
        subjects.addAll(ofFile.keySet());
        Set<String> overridden = FileChanges.differing(ofFile, inEffect);
        overridden.removeIf(subject -> file.typed(name(subject))
                .filter(line -> line.value().equals(inEffect.get(subject)))
                .isPresent());
        // The file needs its inter-broker listener even once that is removed, and its host may still be that of {host}.
        String needed = LISTENER + InterBrokerKeys.listener(file.values()).value();
        if (!inEffect.containsKey(needed)) {
            overridden.remove(needed);
        }
        // A listener of the file that is left out is named as a problem, with its own cause.
        layout.problems().keySet().stream()
                .filter(key -> ListenerLayoutKeys.isOfNode(key) && !layout.own().containsKey(key))
                .forEach(key -> overridden.remove(LISTENER + ListenerLayoutKeys.listener(key)));
        if (ofFile.equals(lastOfFile)) {
            // A value that is stored after the edit overrides it on purpose.
            overridden.removeAll(FileChanges.differing(lastInEffect, inEffect));
        }
        lastOfFile = ofFile;
        lastInEffect = inEffect;
        List<String> lines = new ArrayList<>();
        for (String subject : subjects) {
            String digest = digest(subject, ofFile, layout.ofFile());
            if (!overridden.contains(subject)) {
                digests.compute(subject, (same, old) -> digest.isEmpty() ? null : digest);
            } else if (isHidden(digests.getOrDefault(subject, ""), digest, digest(subject, inEffect, layout.lists()))) {
                lines.add("a stored value hides an edit of " + subject + " in " + file.file() + ": "
                        + (subject.startsWith(KEY)
                                ? wayOutOfKey(name(subject), layout)
                                : wayOutOfListener(name(subject), layout)));
            }
        }
        return List.copyOf(lines);
    }

    /** Returns a digest of each part of a subject's value, separated by spaces; empty if it has no value. */
    private static String digest(String subject, Map<String, String> values, ListenerLists lists) {
        Stream<String> parts = subject.startsWith(KEY)
                ? Stream.ofNullable(values.get(subject))
                : lists.entry(name(subject)).stream()
                        .flatMap(entry -> Stream.of(
                                entry.protocol(),
                                ListenerEntry.host(entry.address()),
                                ListenerEntry.port(entry.address()),
                                ListenerEntry.host(entry.advertised()),
                                ListenerEntry.port(entry.advertised())));
        return parts.map(Fingerprint::of).collect(Collectors.joining(" "));
    }

    /** Whether an edited part is not in effect. A stored listener may follow the file's host, and have its own port. */
    private static boolean isHidden(String earlier, String ofFile, String inEffect) {
        String[] was = earlier.split(" ", -1);
        String[] now = ofFile.split(" ", -1);
        String[] used = inEffect.split(" ", -1);
        if (was.length != now.length || used.length != now.length) {
            return !Arrays.equals(was, now);
        }
        return IntStream.range(0, now.length).anyMatch(i -> !now[i].equals(was[i]) && !now[i].equals(used[i]));
    }

    /** Whether a difference counts as an edit without an earlier digest. Release 0.3 stored all listeners to change one. */
    private static boolean isInDoubt(String subject, ListenerLayout layout) {
        return subject.startsWith(LISTENER)
                && layout.source(name(subject)) == ListenerLayout.Source.LIST
                && layout.lists().entry(name(subject)).isPresent();
    }

    private static Map<String, String> subjects(Settings settings, ListenerLists lists) {
        Map<String, String> subjects = new TreeMap<>();
        settings.values().forEach((key, value) -> subjects.put(KEY + key, value.strip()));
        ListenerLayoutKeys.LISTS.forEach(key -> subjects.remove(KEY + key));
        lists.names().forEach(name -> subjects.put(LISTENER + name, ListenerEntry.text(lists.entry(name))));
        return subjects;
    }

    private static String name(String subject) {
        return subject.substring(subject.indexOf('=') + 1);
    }

    private static String wayOutOfKey(String key, ListenerLayout layout) {
        if (layout.clusterSettings().containsKey(key)) {
            return "the cluster sets it for that listener, so give the value to listener:set, with or without --cluster";
        }
        List<String> spellings = DynamicBrokerConfig.brokerConfigSynonyms(key, false);
        Stream<String> ofCluster =
                layout.cluster().keySet().stream().filter(spellings::contains).map(stored -> stored + " --cluster");
        return Stream.concat(spellings.stream().filter(layout.own()::containsKey), ofCluster)
                .map(words -> "config:unset " + words)
                .collect(Collectors.joining(" and ", "to apply the edit, run ", ""));
    }

    private static String wayOutOfListener(String name, ListenerLayout layout) {
        String stays = "it stays " + ListenerEntry.text(layout.lists().entry(name));
        return switch (layout.source(name)) {
            case CLUSTER -> stays + "; it belongs to the cluster, so change it with --cluster, or take the edit back";
            case NODE -> stays + "; to apply the edit, run config:unset " + ListenerLayoutKeys.ofNode(name);
            case LIST, FILE ->
                stays
                        + "; to apply the edit, write all listeners of this node into the file, reload it, and run config:unset "
                        + ListenerLayoutKeys.LISTS.stream()
                                .filter(layout.own()::containsKey)
                                .collect(Collectors.joining(" "));
        };
    }
}
