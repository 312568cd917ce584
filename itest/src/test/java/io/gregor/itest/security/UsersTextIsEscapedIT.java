package io.gregor.itest.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.Quick;
import io.gregor.itest.SharedNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

/** A client chooses a name with an escape code and a line break. Kafka's own classes log the name of a group. */
@Quick
class UsersTextIsEscapedIT {
    private static final String NAME = "bold\u001b[1m\nforged";
    private static final String ESCAPED = "bold\\x1b[1m\\nforged";

    @Test
    void inTheLogsAndInTheShell() throws Exception {
        GregorProcess node = SharedNode.borrow();
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, NAME);
        ConfigEntry entry = new ConfigEntry("consumer.session.timeout.ms", "50000");

        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap(), "client.id", NAME))) {
            for (AlterConfigOp.OpType type : List.of(AlterConfigOp.OpType.SET, AlterConfigOp.OpType.DELETE)) {
                admin.incrementalAlterConfigs(Map.of(group, List.of(new AlterConfigOp(entry, type))))
                        .all()
                        .get();
            }
        }

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(node.logText()).contains(ESCAPED));
        assertThat(node.logText() + node.consoleText() + node.wholeLog("gregor-audit.log"))
                .doesNotContain("\u001b", "\nforged");
        assertThat(node.shell("plugin:show 'bold\u001b[1m'").output())
                .contains("bold\\x1b[1m")
                .doesNotContain("\u001b");
    }
}
