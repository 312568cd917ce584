package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.plugin.PluginClasses;
import io.gregor.node.internal.config.NodeFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveConfigServiceTest {
    private static final Proposal PROPOSAL =
            new Proposal("alice", "shell", Scope.NODE, Map.of("my.plugin.key", "9"), false);

    @TempDir
    Path home;

    @Test
    void refusesChangesAfterItHasClosed() {
        LiveConfigService live = service(getClass()::getClassLoader);

        live.close();

        assertStopped(live.change(PROPOSAL));
        assertStopped(live.change(PROPOSAL, CompletableFuture::new));
        assertStopped(live.undo(-1, "alice", "shell", false, Map.of()));
    }

    @Test
    void closingEndsAChangeThatTheThreadNeverBegan() {
        LiveConfigService live = service(() -> {
            throw new IllegalStateException("no class loader");
        });
        CompletableFuture<Outcome> outcome = live.change(PROPOSAL);

        live.close();

        assertStopped(outcome);
    }

    private LiveConfigService service(PluginClasses classes) {
        NodeFile file = NodeFile.combined(home);
        return new LiveConfigService(file.settings(), file.read(), classes);
    }

    private static void assertStopped(CompletableFuture<Outcome> outcome) {
        assertThat(outcome).isCompletedWithValueMatching(ended -> ended.error().is(Errors.BROKER_NOT_AVAILABLE));
    }
}
