package io.gregor.transforms;

import io.gregor.rules.RuleJson;
import io.gregor.rules.Words;
import io.gregor.shared.layout.RuleKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;

/** When rules apply. Each direction has a filter and a key of its own, so that the other one costs a topic nothing. */
enum Direction {
    READ,
    WRITE;

    static final int MAX_RULES = 20;

    String key() {
        return RuleKeys.transforms(Words.of(this));
    }

    ConfigDef definition() {
        return RuleKeys.ofTransforms(Words.of(this));
    }

    /**
     * The rules in the order in which they were made. Those that hide come first, so that they see a field before it is masked.
     *
     * @throws ConfigException if one is wrong
     */
    List<Transform> rules(AbstractConfig settings, @Nullable Password hashKey) {
        List<Transform> rules = new ArrayList<>();
        try {
            RuleJson.parse(settings.getString(key()))
                    .fields()
                    .forEachEntry((name, rule) -> rules.add(Transform.of(name, RuleJson.of(rule), this, hashKey)));
        } catch (IllegalArgumentException wrong) {
            throw new ConfigException("key=" + key() + ": " + wrong.getMessage());
        }
        if (rules.size() > MAX_RULES) {
            throw new ConfigException("key=" + key() + " must have at most " + MAX_RULES + " rules");
        }
        rules.sort(Comparator.comparing(rule -> !(rule.action() instanceof Hide)));
        return List.copyOf(rules);
    }
}
