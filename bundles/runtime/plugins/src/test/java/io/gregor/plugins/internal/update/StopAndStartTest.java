package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.plugins.internal.update.FakeStockBundle.Fault;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopAndStartTest {
    private FakeNode node;
    private StopAndStart takeover;

    @BeforeEach
    void install(@TempDir Path folder) throws Exception {
        node = new FakeNode(folder);
        takeover = new StopAndStart(
                node.parts, node.bundles, node.old("http"), node.installNext("http"), () -> node.note("kept"));
    }

    @Test
    void oldVersionStopsFirstAndStaysInstalled() throws Exception {
        takeover.begin();
        takeover.keep();

        assertThat(node.events).containsExactly("stop http 1", "start http 2", "kept");
        assertThat(node.waitingAt("stop http 1")).isEmpty();
    }

    @Test
    void goingBackBeforeItBeganLeavesTheOldVersionAlone() throws Exception {
        takeover.back();

        assertThat(node.events).containsExactly("uninstall http 2");
    }

    @ParameterizedTest
    @CsvSource({
        "ACTIVATOR_THROWS, 0, its activator threw",
        "COMPONENT_FAILS, 0, cannot be activated: no licence",
        "COMPONENT_WAITS, 10000, waits for its configuration",
        "OFFERS_NOTHING, 10000, an HTTP listener does not open again"
    })
    void oldVersionServesAgainAfterAFault(Fault fault, long waitedMs, String reason) throws Exception {
        node.spoil("http 2", fault);

        assertThatThrownBy(takeover::begin).hasMessageContaining(reason);
        takeover.back();

        assertThat(node.time.elapsedMs()).isEqualTo(waitedMs);
        assertThat(node.events).endsWith("uninstall http 2", "start http 1");
    }

    @Test
    void oldVersionDoesNotStartWhileTheNodeStops() throws Exception {
        node.spoil("http 2", Fault.COMPONENT_WAITS);
        node.time.at(1_000, node::beginToStop);

        assertThatThrownBy(takeover::begin).hasMessage("the node stops");
        takeover.back();

        assertThat(node.events).endsWith("uninstall http 2");
    }
}
