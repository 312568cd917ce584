package io.gregor.shell.internal.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredGuardrailsTest {
    private final StoredGuardrails rules = new StoredGuardrails(Map.of(
            "guardrails.rule.watched", json("{'check':'no-delete'}"),
            "guardrails.rule.durable", json("{'check':'acks-all','mode':'refuse'}"),
            "guardrails.v2.kept",
                    json("{'check':'no-delete','mode':'refuse','except':['User:ops'],'except-topic':['*-test']}")));

    @Test
    void onlyAnEnforcedRuleThatSelectsTheCallerAndTheTopicRefuses() {
        assertThat(rules.refusing("no-delete", "", "shell", "orders")).contains("kept");
        assertThat(rules.refusing("no-delete", "User:alice", "console", "orders"))
                .contains("kept");
        assertThat(rules.refusing("no-delete", "User:ops", "console", "orders")).isEmpty();
        assertThat(rules.refusing("no-delete", "", "shell", "orders-test")).isEmpty();
    }

    private static String json(String text) {
        return text.replace("'", "\"");
    }
}
