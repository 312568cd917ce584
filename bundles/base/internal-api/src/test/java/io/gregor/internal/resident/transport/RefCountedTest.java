package io.gregor.internal.resident.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefCountedTest {
    private final List<String> events = new ArrayList<>();
    private final RefCounted<String> part = new RefCounted<>("part", () -> events.add("closed"), Runnable::run);

    @Test
    void isRetiredOnceByItsListenerAndClosedByItsLastConnection() {
        assertThat(part.tryUse()).isTrue();
        part.retire(retired -> events.add("retired " + retired));
        part.retire(retired -> events.add("again"));
        assertThat(events).containsExactly("retired part");
        assertThat(part.tryUse()).as("a connection that authenticates again").isTrue();

        part.release();
        part.release();

        assertThat(events).containsExactly("retired part", "closed");
        assertThat(part.tryUse()).isFalse();
    }

    @Test
    void isClosedAllTheSameIfItDoesNotRetire() {
        part.retire(retired -> {
            throw new AssertionError("planted");
        });

        assertThat(events).containsExactly("closed");
    }
}
