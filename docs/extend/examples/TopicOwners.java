package io.gregor.testsupport.docs;

import io.gregor.api.NodeSettings;
import io.gregor.api.TopicSettings;
import java.util.List;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Lets a topic name its team, which must be one of the node's list. */
@Component
public final class TopicOwners implements TopicSettings {
    static final String TEAMS = "owners.teams";
    static final String TEAM = "plugin.owners.team";

    private volatile List<String> teams;

    @Activate
    public TopicOwners(@Reference NodeSettings node) {
        var keys = new ConfigDef().define(TEAMS, Type.LIST, "sales", Importance.HIGH, "All teams.");
        node.own("owners.", keys, values -> () -> teams = values.getList(TEAMS));
    }

    @Override
    public ConfigDef topicSettings() {
        return new ConfigDef().define(TEAM, Type.STRING, Importance.HIGH, "The owner.");
    }

    @Override
    public void checkTopic(String topic, AbstractConfig proposed) {
        if (!teams.contains(proposed.getString(TEAM))) {
            throw new ConfigException(TEAM + " must be one of " + teams);
        }
    }
}
