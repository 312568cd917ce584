package io.gregor.transport.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** After a large request, the driver reads without asking the selector. */
class LargeRequestsTest extends InlineFixture {
    private static final int LARGE_BYTES = 10_000;

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws Exception {
        Client client = connect(start());
        byte[][] requests = {frame(QUICK, LARGE_BYTES), frame(QUICK, LARGE_BYTES + 1), frame(QUICK), frame(QUICK, 20)};
        client.send(frame(QUICK, LARGE_BYTES));
        client.receive();

        client.send(requests);

        for (byte[] request : requests) {
            assertThat(client.receive()).isEqualTo(request);
        }
    }

    @Test
    void aRequestThatArrivesAfterTheReadIsServed() throws Exception {
        Processor processor = start();
        Client client = connect(processor);
        client.send(frame(QUICK, LARGE_BYTES));
        client.receive();
        connect(processor).assertIsServed(); // by now, the read has found nothing

        client.assertIsServed();
    }
}
