package io.gregor.contracts;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.schemas.Layout;
import io.gregor.api.shell.CommandCall;
import io.gregor.rules.RuleJson;
import io.gregor.rules.RuleReport;
import io.gregor.shared.layout.RuleKeys;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What a change of a topic's contract means for its transforms. Immutable. */
record TopicTransforms(ClusterMetadata metadata, String topic) {
    /** Refuses to take away the schema by which transforms read the stored records, which carry none. */
    void requireReadable(CommandCall call, Layout before, Layout after) {
        // Another version of a Protobuf schema reads the same fields by their numbers.
        boolean isLost = before.kind() == Layout.Kind.AVRO
                ? !before.equals(after)
                : before.kind() == Layout.Kind.PROTOBUF && after.kind() != Layout.Kind.PROTOBUF;
        List<String> names = Stream.concat(applied("read"), applied("write"))
                .filter(rule -> rule.getValue().fields().has("version"))
                .map(Map.Entry::getKey)
                .toList();
        if (isLost && !names.isEmpty() && !call.has("--force")) {
            throw new IllegalArgumentException(
                    "transforms=" + names + " read the records with the present schema, and without it"
                            + " could skip them or mask the wrong field; remove them first, or add --force");
        }
    }

    void warnOfWrites(RuleReport report) {
        applied("write")
                .forEach(rule -> report.warn("the contract sees records as transform=" + rule.getKey()
                        + " has changed them; those stored before that rule were tried unchanged"));
    }

    private Stream<Map.Entry<String, RuleJson>> applied(String direction) {
        return metadata.settings(topic, RuleKeys.ofTransforms(direction)).stream()
                .flatMap(settings -> RuleJson.parse(settings.getString(RuleKeys.transforms(direction)))
                        .fields()
                        .propertyStream())
                .map(rule -> Map.entry(rule.getKey(), RuleJson.of(rule.getValue())))
                .filter(rule -> !rule.getValue().text("mode", "").equals("observe"));
    }
}
