package io.gregor.testsupport.docs;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.TopicSettings;
import io.gregor.testing.FakeNodeSettings;
import io.gregor.testing.TopicSettingsContract;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.junit.jupiter.api.Test;

class TopicOwnersTest extends TopicSettingsContract {
    private final FakeNodeSettings node = new FakeNodeSettings(Map.of());
    private final TopicOwners owners = new TopicOwners(node);

    @Override
    protected TopicSettings settings() {
        return owners;
    }

    @Override
    protected List<Map<String, String>> accepted() {
        return List.of(Map.of(TopicOwners.TEAM, "sales"));
    }

    @Override
    protected List<Map<String, String>> refused() {
        return List.of(Map.of(TopicOwners.TEAM, "legal"));
    }

    @Test
    void followsTheTeamsOfTheNode() {
        AbstractConfig legal =
                new AbstractConfig(owners.topicSettings(), refused().get(0), false);
        node.set(TopicOwners.TEAMS, "sales, legal");
        owners.checkTopic("orders", legal);

        node.unset(TopicOwners.TEAMS);

        assertThatThrownBy(() -> owners.checkTopic("orders", legal)).hasMessageEndingWith("[sales]");
    }
}
