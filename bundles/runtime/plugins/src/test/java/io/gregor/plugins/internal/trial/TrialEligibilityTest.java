package io.gregor.plugins.internal.trial;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.RequestFilter;
import io.gregor.api.RequestHandler;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.OfferedService;
import io.gregor.shared.services.ServiceOrder;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrialEligibilityTest {
    private static final OfferedService STOCK = handler("io.gregor.handlers-cluster", "60", 0);

    @Test
    void rolloutRefusesAServiceThatItsLiveVersionOutranks() {
        String type = "org.apache.kafka.server.authorizer.Authorizer";
        List<OfferedService> live =
                List.of(new OfferedService(order("a", 5), List.of(type), Set.of(), Set.of(), Set.of()));

        assertThatThrownBy(() -> TrialEligibility.checkRollout(List.of(service("a", type)), live, List.of()))
                .hasMessageContaining("service.ranking=0 is below that of the live version, 5");
        assertThatCode(() -> TrialEligibility.checkRollout(live, live, List.of()))
                .doesNotThrowAnyException();
    }

    @Test
    void handlersAboveTheOthersAndFiltersCanBeTried() {
        assertThatCode(() -> TrialEligibility.check(
                        List.of(handler("a", "60", 1), service("a", RequestFilter.class.getName())), List.of(STOCK)))
                .doesNotThrowAnyException();
        assertThatCode(() -> TrialEligibility.check(List.of(handler("a", "10000", 0)), List.of(STOCK)))
                .doesNotThrowAnyException();
    }

    @Test
    void aHandlerThatWouldNotServeAfterItsTrialIsRefused() {
        assertThatThrownBy(() -> TrialEligibility.check(List.of(handler("a", "60", 0)), List.of(STOCK)))
                .hasMessage("after the trial it would not serve api.key=60: service.ranking=0 is not above that of"
                        + " io.gregor.handlers-cluster, 0");
    }

    @Test
    void aHandlerCanBeTriedBelowAPluginThatMayPassRequestsOn() {
        List<OfferedService> others = List.of(STOCK, handler("outer", "60", 200));

        assertThatCode(() -> TrialEligibility.check(List.of(handler("a", "60", 100)), others))
                .doesNotThrowAnyException();
    }

    @Test
    void atEqualRankingOnlyThePluginWhoseNameComesFirstCanBeTried() {
        List<OfferedService> others = List.of(STOCK, handler("outer", "60", 200));

        assertThatCode(() -> TrialEligibility.check(List.of(handler("a", "60", 200)), others))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> TrialEligibility.check(List.of(handler("z", "60", 200)), others))
                .hasMessageEndingWith("service.ranking=200 is not above that of outer, 200");
    }

    @Test
    void ignoresHandlersOfAnotherRole() {
        OfferedService ofController = new OfferedService(
                order("c", 1), List.of(RequestHandler.class.getName()), Set.of("60"), Set.of("controller"), Set.of());

        assertThatCode(() -> TrialEligibility.check(List.of(handler("z", "60", 1)), List.of(ofController)))
                .doesNotThrowAnyException();
    }

    @Test
    void refusesServicesThatApplyToAllConnections() {
        OfferedService authorizer = service("a", "org.apache.kafka.server.authorizer.Authorizer");

        assertThatThrownBy(() -> TrialEligibility.check(List.of(handler("a", "10000", 0), authorizer), List.of()))
                .isInstanceOf(RefusedChangeException.class)
                .hasMessageContaining("Authorizer cannot be tried");
    }

    @Test
    void aBundleWithoutHandlerAndFilterIsRefused() {
        assertThatThrownBy(() -> TrialEligibility.check(List.of(service("a", "java.lang.Runnable")), List.of()))
                .isInstanceOf(RefusedChangeException.class)
                .hasMessageStartingWith("it has neither a handler nor a filter");
    }

    private static OfferedService handler(String bundle, String key, int ranking) {
        return new OfferedService(
                order(bundle, ranking),
                List.of(RequestHandler.class.getName()),
                Set.of(key),
                Set.of("broker"),
                Set.of());
    }

    private static OfferedService service(String bundle, String type) {
        return new OfferedService(order(bundle, 0), List.of(type), Set.of(), Set.of(), Set.of());
    }

    private static ServiceOrder order(String bundle, int ranking) {
        return new ServiceOrder(ranking, !bundle.startsWith("io.gregor."), bundle, 1, "", 1);
    }
}
