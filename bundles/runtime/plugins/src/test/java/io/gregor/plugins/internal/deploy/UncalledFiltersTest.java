package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.RequestFilter;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.resident.plugins.PluginsState;
import io.gregor.plugins.internal.switching.OfferedService;
import io.gregor.plugins.internal.switching.RoleServingStates;
import io.gregor.shared.services.ServiceOrder;
import io.gregor.testing.Fake;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UncalledFiltersTest {
    private static final NodeConfig BROKER = Fake.of(
            NodeConfig.class,
            Map.of(
                    "roles",
                    Set.of(Role.BROKER),
                    "listeners",
                    List.of(new Endpoint("CLIENTS", SecurityProtocol.PLAINTEXT, "", 1))));

    private final UncalledFilters filters =
            new UncalledFilters(new RoleServingStates(PluginsState.empty().bound()), () -> BROKER);

    @ParameterizedTest
    @CsvSource({
        ",broker,, it lacks the service property api.key",
        "0,controller,, role=controller is not among process.roles=broker",
        "0,brokers,, role=brokers is not among process.roles=broker",
        "0,broker,clients, listener=clients is not among the broker's listeners CLIENTS",
        "36,broker,, api.key=36 (SaslAuthenticate) is answered before the filters",
        "52,broker,, api.key=52 (Vote) is not served by a broker",
        "10007,broker,, api.key=10007 has no handler"
    })
    void saysWhyNoRequestReachesAFilter(String keys, String roles, String listeners, String reason) {
        assertThat(filters.reason(List.of(filter(keys, roles, listeners)), BROKER))
                .contains(reason);
    }

    @Test
    void oneKeyRoleAndListenerThatFitAreEnough() {
        assertThat(filters.reason(List.of(filter("17 0", "controller broker", "OTHER CLIENTS")), BROKER))
                .isEmpty();
    }

    @Test
    void aFilterForControllersMayAccompanyOneForBrokersButNoMisspelledOne() {
        OfferedService called = filter("0", "broker", null);

        assertThat(filters.reason(List.of(called, filter("19", "controller", null)), BROKER))
                .isEmpty();
        assertThat(filters.reason(List.of(called, filter("19", "controler", null)), BROKER))
                .isPresent();
    }

    private static OfferedService filter(String keys, String roles, String listeners) {
        return new OfferedService(
                new ServiceOrder(0, true, "a", 1, "", 1),
                List.of(RequestFilter.class.getName()),
                all(keys),
                all(roles),
                all(listeners));
    }

    private static Set<String> all(String words) {
        return words == null ? Set.of() : Set.of(words.split(" "));
    }
}
