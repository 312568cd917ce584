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
class ConnectionMigrationModelTest {
    @Test
    void responsesFollowTheirConnectionInOrder() {
        ProcessorRace.check().run(Shrinking.class, 500);
    }

    public static class Shrinking extends ProcessorRace {
        private final Processor second = addProcessor();

        public Shrinking() throws IOException {
            first.retire(only(second));
        }

        @Operation
        public void secondProcessor() {
            second.run();
        }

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
    void connectionSurvivesAMoveToAProcessorThatRetires() {
        ProcessorRace.check().run(GrowingThenShrinking.class, 600);
    }

    public static class GrowingThenShrinking extends ProcessorRace {
        private final Processor second = addProcessor();

        public GrowingThenShrinking() throws IOException {
            first.migrate(1, only(second));
            second.retire(only(first));
        }

        @Operation
        public void secondProcessorThenHandler() {
            second.run();
            respond();
        }

        @Validate
        public void validate() {
            assertEquals(List.of(Kind.NOTHING), List.copyOf(completed));
        }
    }
}
