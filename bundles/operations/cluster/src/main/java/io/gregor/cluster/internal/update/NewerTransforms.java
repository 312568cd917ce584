package io.gregor.cluster.internal.update;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.shared.layout.RuleKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the topics that release 0.2 would not serve, because it cannot read their transforms. Immutable. */
final class NewerTransforms {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int SHOWN_TOPICS = 10;
    private static final String WAY_OUT = "; see \"Going back to 0.2\" in CHANGELOG.md";

    private NewerTransforms() {}

    /** Returns the warning for a change to this release, if one is due. A check that fails must not prevent a rollback. */
    static Optional<String> warning(String target, Supplier<ClusterMetadata> metadata) {
        if (!target.startsWith("0.2.")) {
            return Optional.empty();
        }
        List<String> topics;
        try {
            topics = topics(metadata.get());
        } catch (IllegalStateException unknown) {
            return Optional.of("the topics' transforms are not checked: " + unknown.getMessage() + WAY_OUT);
        }
        if (topics.isEmpty()) {
            return Optional.empty();
        }
        int more = topics.size() - SHOWN_TOPICS;
        return Optional.of("release 0.2 cannot read the transforms of topics="
                + (more > 0 ? topics.subList(0, SHOWN_TOPICS) + " and " + more + " more" : topics)
                + ", and will refuse their reads or writes" + WAY_OUT);
    }

    private static List<String> topics(ClusterMetadata metadata) {
        return metadata.topicNames().stream()
                .filter(topic -> rules(metadata, topic).anyMatch(NewerTransforms::isUnreadable))
                .sorted()
                .toList();
    }

    private static Stream<String> rules(ClusterMetadata metadata, String topic) {
        return Stream.of("read", "write")
                .flatMap(direction -> metadata.settings(topic, RuleKeys.ofTransforms(direction)).stream()
                        .map(settings -> settings.getString(RuleKeys.transforms(direction))));
    }

    private static boolean isUnreadable(String rules) {
        try {
            return JSON.readTree(rules).valueStream().anyMatch(rule -> rule.has("version"));
        } catch (JsonProcessingException malformed) {
            return true;
        }
    }
}
