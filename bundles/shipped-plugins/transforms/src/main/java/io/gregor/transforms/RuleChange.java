package io.gregor.transforms;

import io.gregor.api.schemas.Reading;
import io.gregor.api.shell.CommandCall;
import io.gregor.rules.ClientSelector;
import io.gregor.rules.RuleJson;
import io.gregor.rules.RuleReport;
import io.gregor.rules.Words;
import io.gregor.shared.layout.RuleKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.utils.Time;

/** One run of {@code transform:set}: makes the rule, tries it and stores it. Owned by the thread of the command. */
final class RuleChange {
    private final CommandCall call;
    private final Transforms transforms;
    private final String topic;
    private final RuleTrial trial;
    private final RuleOptions options;
    private final String name;
    private final RuleReport report = new RuleReport();

    RuleChange(CommandCall call, Transforms transforms, String topic, RuleTrial trial) {
        this.call = call;
        this.transforms = transforms;
        this.topic = topic;
        this.trial = trial;
        this.options = new RuleOptions(call, trial, Time.SYSTEM.milliseconds());
        this.name = call.arguments().get(1);
    }

    /** @param contract what the topic's contract demands, if it has one */
    Map<String, Object> run(TopicRules stored, Supplier<Optional<Reading>> contract) {
        TopicRules.Stored next = changed(stored, options::applyTo);
        Transform rule = parse(next);
        requireWorkable(rule);
        stored.named(name).ifPresent(before -> compare(before, next));
        ClientSelector.warnings(next.json()).forEach(report::warn);
        List<Transform> all = stored.with(next).all().stream().map(this::parse).toList();
        List<Transform> earlier = all.stream()
                .takeWhile(one -> !one.name().equals(name))
                .filter(one -> one.direction() == next.direction() && !(rule.action() instanceof Hide))
                .toList();
        if (rule.direction() == Direction.WRITE) {
            contract.get().ifPresent(demands -> trial.compare(rule, demands, report));
        }
        warnOfBlindConditions(all);
        trial.run(rule, earlier, call.has("--dry-run"), report);
        return report.result("rule=" + name + " on=" + Words.of(rule.direction()) + " mode=" + Words.of(rule.mode())
                + ": " + store(stored, rule));
    }

    private TopicRules.Stored changed(TopicRules rules, UnaryOperator<RuleJson> change) {
        TopicRules.Stored before =
                rules.named(name).orElse(new TopicRules.Stored(Direction.READ, name, RuleJson.EMPTY));
        Direction direction = call.option("--on")
                .map(word -> Words.parse(Direction.class, "on", word))
                .orElse(before.direction());
        return new TopicRules.Stored(direction, name, change.apply(before.json()));
    }

    private Transform parse(TopicRules.Stored rule) {
        return Transform.of(rule.name(), rule.json(), rule.direction(), transforms.hashKey());
    }

    private static void requireWorkable(Transform rule) {
        if (rule.action() instanceof MaskAction mask && mask.lacksKey()) {
            throw new IllegalArgumentException(Transforms.NO_HASH_KEY);
        }
        if (rule.direction() == Direction.WRITE && rule.action() instanceof ConnectChain chain && chain.readsOffset()) {
            throw new IllegalArgumentException(
                    "offset.field needs --on read, because a record has no offset before it is stored");
        }
    }

    /** A condition on read cannot see a field that was masked on write. */
    private void warnOfBlindConditions(List<Transform> rules) {
        for (Transform mask :
                rules.stream().filter(one -> one.direction() == Direction.WRITE).toList()) {
            for (Transform other : rules) {
                if (other.action() instanceof Hide hide
                        && (mask.name().equals(name) || other.name().equals(name))) {
                    mask.action().reading().mask().paths().stream()
                            .filter(path -> RuleKeys.names(hide.reading(), path))
                            .forEach(path -> report.warn("rule=" + mask.name() + " masks field=" + path
                                    + " on write, so rule=" + other.name() + " no longer finds the records to hide"));
                }
            }
        }
    }

    private void compare(TopicRules.Stored before, TopicRules.Stored next) {
        String did = before.json().describe(TopicRules.SHOWN);
        if (!did.equals(next.json().describe(TopicRules.SHOWN))) {
            report.with("replaces", did);
        }
        Uncovering.of(before, transforms.hashKey(), report)
                .ifPresent(uncovering -> uncovering.byChange(parse(next), next.json(), trial));
    }

    /** A broker with the plugin of 0.2 refuses the version. It gets the rule in the first version, if that does the same. */
    private String store(TopicRules stored, Transform rule) {
        try {
            return TopicRules.change(call, topic, rules -> rules.with(changed(rules, options::applyTo)));
        } catch (IllegalArgumentException refused) {
            UnaryOperator<RuleJson> asFirst =
                    before -> options.applyToFirstVersion(before).orElseThrow(() -> refused);
            if (!String.valueOf(refused.getMessage()).contains("field=" + Transform.VERSION + " must be one of")
                    || !doesTheSame(changed(stored, asFirst), rule)) {
                throw refused;
            }
            report.warn(
                    "a broker has an older plugin, so the rule is stored in version 1, which reads only plain JSON; run"
                            + " plugin:enable transforms --cluster, and set it again");
            return TopicRules.change(call, topic, rules -> rules.with(changed(rules, asFirst)));
        }
    }

    /** The first version has no paths that begin with a part of the record. */
    private boolean doesTheSame(TopicRules.Stored first, Transform rule) {
        try {
            Transform older = parse(first);
            boolean namesParts = first.json().texts("mask").stream()
                    .anyMatch(text -> MaskAction.guess(text).isPresent());
            int hits = trial.hits(older);
            return hits == trial.hits(rule) && (hits > 0 || !namesParts);
        } catch (IllegalArgumentException ofANewForm) {
            return false;
        }
    }
}
