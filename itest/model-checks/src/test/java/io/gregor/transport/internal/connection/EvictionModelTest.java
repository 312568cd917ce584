package io.gregor.transport.internal.connection;

import static org.junit.jupiter.api.Assertions.fail;

import io.gregor.transport.internal.limits.ExcessConnections;
import java.io.IOException;
import java.util.stream.Stream;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class EvictionModelTest {
    @AfterEach
    void liftTheLimit() {
        ProcessorRace.limitConnections(Integer.MAX_VALUE);
    }

    @Test
    void aConnectionThatClosesWhileItIsEvictedLeavesNoExcess() {
        ProcessorRace.check().ignore("ConnectionQuotas|ListenerQuota", ".*").run(EvictionAndClose.class, 100);
    }

    public static class EvictionAndClose extends ProcessorRace {
        public EvictionAndClose() throws IOException {
            limitConnections(0);
            respond();
        }

        @Operation
        public void evictor() {
            new ExcessConnections(TRANSPORT.quotas(), () -> Stream.of(connection)).closeIfOver();
        }

        @Validate
        public void validate() {
            new ExcessConnections(TRANSPORT.quotas(), () -> fail("an excess without any connection")).closeIfOver();
            limitConnections(Integer.MAX_VALUE);
        }
    }
}
