package io.gregor.dispatch.internal.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeBundle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FilterOrderTest extends RecordFiltersFixture {
    @ParameterizedTest
    @ValueSource(strings = {"ay az bx", "bx az ay", "az bx ay"})
    void equalRankingsGoByBundleAndComponentWhicheverCameFirst(String deployed) {
        for (String name : deployed.split(" ", -1)) {
            node.filters.add(
                    new FakeBundle(name.charAt(0), name.substring(0, 1)).bundle(),
                    onBoth(records -> append(records, "," + name)),
                    0,
                    "filter.name",
                    name,
                    "topic",
                    "t",
                    "component.name",
                    name.substring(1));
        }

        assertThat(write("t")).containsExactly("a,ay,az,bx b,ay,az,bx");
        assertThat(read("t")).containsExactly("a,bx,az,ay b,bx,az,ay");
    }
}
