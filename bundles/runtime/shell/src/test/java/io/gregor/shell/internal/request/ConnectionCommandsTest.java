package io.gregor.shell.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.quota.QuotaView;
import io.gregor.internal.quota.QuotaView.ThrottledRow;
import io.gregor.internal.transport.TransportView;
import io.gregor.shell.internal.output.Json;
import java.util.List;
import java.util.Map;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.junit.jupiter.api.Test;

class ConnectionCommandsTest {
    private record Shown(List<ConnectionRow> connections) implements TransportView {
        @Override
        public List<ListenerRow> listeners() {
            return List.of();
        }

        @Override
        public List<ProcessorRow> processors() {
            return List.of();
        }

        @Override
        public double networkIdleRatio() {
            return Double.NaN;
        }
    }

    private final ConnectionCommands commands = new ConnectionCommands();

    @Test
    void showsConnectionsOfBothRolesAndTheNameOfTheLastApi() {
        commands.transports = List.of(
                Map.entry(Map.of("role", "controller"), new Shown(List.of(row("c-1", "gregor", -1)))),
                Map.entry(
                        Map.of("role", "broker"), new Shown(List.of(row("b-1", "kcat", 1), row("b-2", "new", 10001)))));

        assertThat(commands.list(List.of()).text().lines().skip(1).map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "broker L 0 b-1 kcat User:ANONYMOUS muted Fetch 10 20 3m05s 2s app",
                        "broker L 0 b-2 new User:ANONYMOUS muted api=10001 10 20 3m05s 2s app",
                        "controller L 0 c-1 gregor User:ANONYMOUS muted - 10 20 3m05s 2s app");
        assertThat(commands.list(List.of("client=kcat")).text()).contains("b-1").doesNotContain("b-2", "c-1");
    }

    @Test
    void namesTheQuotaThatThrottlesAConnection() {
        TransportView.ConnectionRow slow = new TransportView.ConnectionRow(
                "b-1", "L", 0, "kcat 1.7", "User:alice", "muted and throttled", 900, 0, 1, 1, 1, 1, "", -1, -1, null);
        commands.transports = List.of(Map.entry(Map.of("role", "broker"), new Shown(List.of(slow))));
        QuotaView view = () -> List.of(
                new ThrottledRow(ClientQuotaType.REQUEST, "bob", "app", 900),
                new ThrottledRow(ClientQuotaType.FETCH, "alice", "other", 5_000),
                new ThrottledRow(ClientQuotaType.PRODUCE, "alice", "app", 903));
        commands.quotas = List.of(Map.entry(Map.of("role", "broker"), view));

        assertThat(Json.of(commands.list(List.of())))
                .contains(
                        "\"clientSoftware\":\"kcat\",\"clientVersion\":\"1.7\"",
                        "\"throttledBy\":\"producer_byte_rate\"");
    }

    private static TransportView.ConnectionRow row(String id, String client, int lastApiKey) {
        return new TransportView.ConnectionRow(
                id,
                "L",
                0,
                client,
                "User:ANONYMOUS",
                "muted",
                0,
                lastApiKey,
                10,
                20,
                185_000,
                2_000,
                "app",
                -1,
                -1,
                null);
    }
}
