package io.gregor.plugins.internal.switching;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.RequestHandler;
import io.gregor.shared.services.ServiceOrder;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UncalledHandlersTest {
    @Test
    void theLaterNameOfEqualRankingIsToldWhichPluginGoesFirst() {
        UncalledHandlers both = of(handler(1, "zebra", 100, "broker"), handler(2, "alpha", 100, "broker"));

        assertThat(both.reason(1))
                .startsWith("its handler of api.key=3 is never called unless plugin=alpha passes a request on")
                .contains("service.ranking=100");
        assertThat(both.reason(2)).isEmpty();
    }

    @Test
    void theDistributionPassesNothingOn() {
        UncalledHandlers both = of(handler(1, "alpha", 0, "broker"), handler(2, "io.gregor.broker", 0, "broker"));

        assertThat(both.reason(1)).contains("is never called: it does not rank above the distribution's");
    }

    @Test
    void anotherRankingOrRoleIsNoTie() {
        UncalledHandlers all = of(
                handler(1, "zebra", 100, "broker"),
                handler(2, "alpha", 200, "broker"),
                handler(3, "beta", 100, "controller"));

        assertThat(all.reason(1)).isEmpty();
    }

    @Test
    void aMisspelledRoleIsNamed() {
        assertThat(of(handler(1, "alpha", 0, "brokers")).reason(1))
                .isEqualTo("a handler is never called: role=brokers must be broker or controller");
    }

    private static UncalledHandlers of(OfferedService... handlers) {
        return new UncalledHandlers(List.of(handlers));
    }

    private static OfferedService handler(long id, String bundle, int ranking, String role) {
        ServiceOrder order = new ServiceOrder(ranking, !bundle.startsWith("io.gregor."), bundle, id, "", id);
        return new OfferedService(order, List.of(RequestHandler.class.getName()), Set.of("3"), Set.of(role), Set.of());
    }
}
