package io.gregor.dispatch.internal.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.RequestHandler;
import io.gregor.internal.plugin.ServingState;
import io.gregor.testing.FakeBundle;
import io.gregor.testing.FakeReference;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServingStatesTest {
    private static final RequestHandler NOTHING = request -> {};
    private static final short KEY = 3;

    private final HandlerServices services = new HandlerServices();
    private final FakeBundle oldOne = new FakeBundle(11, "a");
    private final FakeBundle other = new FakeBundle(12, "b");
    private final FakeBundle newOne = new FakeBundle(13, "a");

    @Test
    void newestBundleOfANameServesDespiteBundlesInBetween() {
        services.add(oldOne, NOTHING, 0, KEY);
        services.add(other, NOTHING, 0, KEY);
        services.add(newOne, NOTHING, 0, KEY);

        assertThat(server()).isEqualTo(newOne.id());
        assertThat(api().others()).isEqualTo(2);
    }

    @Test
    void nameKeepsItsPlaceWhenItsOldBundleGoes() {
        FakeReference<RequestHandler> previous = services.add(oldOne, NOTHING, 0, KEY);
        services.add(other, NOTHING, 0, KEY);
        services.add(newOne, NOTHING, 0, KEY);

        services.registry.remove(previous);

        assertThat(server()).isEqualTo(newOne.id());
    }

    @Test
    void namesDecideAtEqualRankingWhicheverCameFirst() {
        services.add(other, NOTHING, 0, KEY);
        services.add(newOne, NOTHING, 0, KEY);

        assertThat(server()).isEqualTo(newOne.id());
    }

    @Test
    void rankingTakesPrecedenceOverAge() {
        services.add(oldOne, NOTHING, 5, KEY);
        services.add(newOne, NOTHING, 0, KEY);

        assertThat(server()).isEqualTo(oldOne.id());
    }

    @Test
    void stagedBundleIsNotUsed() {
        servingStates(newOne, ServingState.STAGED);
        services.add(oldOne, NOTHING, 0, KEY);
        services.add(newOne, NOTHING, 100, KEY, 10_000);

        assertThat(server()).isEqualTo(oldOne.id());
        assertThat(api().others()).isZero();
        assertThat(services.registry.table().find((short) 10_000)).isNull();
    }

    @Test
    void newOneTakesThePlaceOfTheOldOneInOneTable() {
        services.add(oldOne, NOTHING, 100, KEY);
        servingStates(newOne, ServingState.STAGED);
        services.add(newOne, NOTHING, 0, KEY);

        services.servingStates.replace(Map.of(newOne.id(), ServingState.LIVE, oldOne.id(), ServingState.REPLACED));
        assertThat(server()).isEqualTo(oldOne.id());
        services.registry.refresh();

        assertThat(server()).isEqualTo(newOne.id());
        assertThat(api().others()).isZero();
    }

    @Test
    void previousOneIsBackWhenTheOtherLeaves() {
        services.add(oldOne, NOTHING, 0, KEY);
        services.add(other, NOTHING, 100, KEY);

        servingStates(other, ServingState.REMOVED);

        assertThat(server()).isEqualTo(oldOne.id());
    }

    @Test
    void bundleOnTrialServesBesideTheLiveOne() {
        services.add(oldOne, NOTHING, 100, KEY);
        services.add(other, NOTHING, 0, KEY);
        servingStates(other, ServingState.trial(30));

        assertThat(server()).isEqualTo(oldOne.id());
        assertThat(api().trial().handler().bundle().id()).isEqualTo(other.id());
        assertThat(api().trial().sharePercent()).isEqualTo(30);
        assertThat(api().others()).isZero();
    }

    @Test
    void bundleOnTrialServesAllOfAKeyThatNoOtherBundleServes() {
        services.add(other, NOTHING, 0, KEY);
        servingStates(other, ServingState.trial(30));

        assertThat(server()).isEqualTo(other.id());
        assertThat(api().trial()).isNull();
    }

    private void servingStates(FakeBundle bundle, ServingState servingState) {
        services.servingStates.replace(Map.of(bundle.id(), servingState));
        services.registry.refresh();
    }

    private long server() {
        return api().handler().bundle().id();
    }

    private ServedApi api() {
        return services.registry.table().find(KEY);
    }
}
