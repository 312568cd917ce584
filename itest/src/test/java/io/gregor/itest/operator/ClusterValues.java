package io.gregor.itest.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes what all nodes share: an ACL, a quota, a topic's setting, and a guard rail. */
final class ClusterValues implements Subject {
    static final String PLUGIN = "io.gregor.guardrails";

    private static final int NONE = 0;

    private final Site site;
    private final Changes changes;
    private final Map<Kind, Integer> values = new EnumMap<>(Kind.class);

    /** The commands for one value, which is a digit in the place of {@code #}, and the pattern that finds it in the list. */
    private enum Kind {
        ACL("acl:list", "acl:add User:ann READ topic:t#", "acl:remove User:ann READ topic:t1", "acl:list", " t# "),
        QUOTA(
                "quota:list",
                "quota:set producer_byte_rate=77700# --user ann",
                "quota:unset --user ann",
                "quota:list",
                "77700#"),
        TOPIC(
                "topic:create orders --replication-factor 1",
                "topic:set orders flush.ms=77700#",
                "topic:unset orders flush.ms",
                "topic:settings orders from=topic",
                "77700#"),
        RULE(
                "plugin:enable guardrails --cluster",
                "guardrail:set durable acks-all --topic rail#",
                "guardrail:unset durable",
                "guardrail:list",
                "rail#");

        private final String prepare;
        private final String set;
        private final String unset;
        private final String list;
        private final Pattern value;

        Kind(String prepare, String set, String unset, String list, String value) {
            this.prepare = prepare;
            this.set = set;
            this.unset = unset;
            this.list = list;
            this.value = Pattern.compile(value.replace("#", "(\\d)"));
        }
    }

    ClusterValues(Site site, Changes changes) {
        this.site = site;
        this.changes = changes;
    }

    @Override
    public List<Step> steps() {
        return Stream.of(Kind.values())
                .map(kind -> Step.live(kind.set.split(" ", 2)[0] + " or its opposite", 3, node -> change(node, kind)))
                .toList();
    }

    private void change(Node node, Kind kind) {
        if (site.down().isPresent() && !values.containsKey(kind)) {
            return;
        }
        if (values.putIfAbsent(kind, NONE) == null) {
            changes.run(node, kind.prepare, Ruling.ACCEPTED);
        }
        int next = site.dice()
                .pick(IntStream.range(0, kind == Kind.ACL ? 2 : 4)
                        .filter(value -> value != values.get(kind))
                        .boxed()
                        .toList());
        String set = kind.set.replace("#", String.valueOf(next));
        store(node, kind, next == NONE ? kind.unset : set, next, Ruling.ACCEPTED);
    }

    private boolean store(Node node, Kind kind, String command, int next, Ruling ruling) {
        Optional<String> output = changes.run(node, command, ruling);
        if (output.isEmpty()) {
            return false;
        }
        int previous = values.put(kind, next);
        Predicate<String> undo = line -> store(
                node,
                kind,
                line,
                previous,
                Ruling.ACCEPTED.refusedIf(values.get(kind) != next, "its value has changed since"));
        changes.remember(node, output.get(), undo);
        return true;
    }

    @Override
    public void check(Node node) {
        values.forEach((kind, value) -> {
            GregorProcess.Finished listed = node.ask(kind.list);
            assertThat(listed.status()).as(listed.output()).isZero();
            assertThat(kind.value
                            .matcher(listed.output())
                            .results()
                            .map(found -> Integer.valueOf(found.group(1)))
                            .findFirst()
                            .orElse(NONE))
                    .as("%s on %s: %s", kind, node, listed.output())
                    .isEqualTo(value);
        });
    }
}
