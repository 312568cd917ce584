package io.gregor.transport.internal.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gregor.internal.request.OutgoingResponse.Kind;
import java.io.IOException;
import java.util.List;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ResponseQueueModelTest {
    @Test
    void responseWakesItsProcessor() {
        ProcessorRace.check().run(Sleeping.class, 200);
    }

    public static class Sleeping extends ProcessorRace {
        public Sleeping() throws IOException {}

        @Operation
        public void handler() {
            throttle();
            respond();
        }

        @Validate
        public void validate() {
            assertEquals(List.of(Kind.START_THROTTLE, Kind.NOTHING), List.copyOf(completed));
        }
    }

    @Test
    void responseToAProcessorThatEndsIsCompletedOrDroppedOnce() {
        ProcessorRace.check().run(Ending.class, 200);
    }

    public static class Ending extends ProcessorRace {
        public Ending() throws IOException {
            first.beginShutdown(0);
        }

        @Operation
        public void handler() {
            respond();
        }

        @Validate
        public void validate() {
            assertEquals(1, completed.size() + dropped.size());
        }
    }
}
