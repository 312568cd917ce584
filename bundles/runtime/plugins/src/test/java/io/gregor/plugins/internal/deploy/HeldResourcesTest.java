package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.named.LoadFailure;
import java.net.BindException;
import java.nio.channels.OverlappingFileLockException;
import java.util.stream.Stream;
import javax.management.InstanceAlreadyExistsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HeldResourcesTest {
    static Stream<Throwable> conflicts() {
        return Stream.of(
                new InstanceAlreadyExistsException("a:type=B"),
                new BindException("Address already in use"),
                new OverlappingFileLockException(),
                new UnsatisfiedLinkError("Native Library /lib/liba.so already loaded in another classloader"));
    }

    @ParameterizedTest
    @MethodSource("conflicts")
    void aConflictWithThePreviousVersionAdvisesARestart(Throwable fault) {
        RefusedChangeException why =
                new RefusedChangeException(LoadFailure.reason(new RuntimeException(fault)), "correct it");

        assertThat(HeldResources.explain(why).line()).contains(why.reason(), "previous version", "restart the node");
    }

    @Test
    void anyOtherRefusalKeepsItsAdvice() {
        RefusedChangeException why = new RefusedChangeException("no rules", "correct it");

        assertThat(HeldResources.explain(why)).isSameAs(why);
    }
}
