package io.gregor.console.internal.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gregor.internal.dispatch.DispatchView.TimeTotals;
import io.gregor.internal.transport.TransportView.ProcessorTotals;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static final long MS = 1_000_000;
    private static final TimeTotals NO_TIMES = new TimeTotals(0, 0, 0, 0, 0, 0);

    private final History history = new History(reading(0, NO_TIMES, processor(0, 100), processor(1, 100)));

    @Test
    void aPointHasTheMeansOfItsInterval() {
        TimeTotals times = new TimeTotals(400, 800 * MS, 200 * MS, 6_000 * MS, 40 * MS, 500 * MS);

        history.add(reading(2_000, times, processor(0, 400), processor(1, 200)));

        Point point = history.after(0).get(0);
        assertThat(point.requestsPerS()).isEqualTo(200);
        assertThat(point.bytesInPerS()).isEqualTo(2_000);
        assertThat(point.networkBusyRatio()).isEqualTo(0.1f, within(0.001f));
        assertThat(point.handlerBusyRatio()).isEqualTo(0.75f);
        assertThat(point.queueMs()).isEqualTo(2);
        assertThat(point.waiting()).isEqualTo(3);
    }

    @Test
    void processorsThatComeAndGoMakeNoRateNegative() {
        history.add(reading(2_000, NO_TIMES, processor(0, 10), processor(2, 30)));

        assertThat(history.processors()).extracting(ProcessorFlow::requestsPerS).containsExactly(5f, 15f);
    }

    @Test
    void aPauseBecomesOneLongPoint() {
        history.add(reading(300_000, NO_TIMES, processor(0, 700), processor(1, 100)));

        assertThat(history.after(0)).singleElement().satisfies(point -> {
            assertThat(point.toMs() - point.fromMs()).isEqualTo(300_000);
            assertThat(point.requestsPerS()).isEqualTo(2);
        });
    }

    @Test
    void keepsTenMinutesHoweverOftenItIsRead() {
        for (long timeMs = 100; timeMs <= 900_000; timeMs += 100) {
            history.add(reading(timeMs, NO_TIMES));
        }

        assertThat(history.after(0))
                .hasSize(401)
                .first()
                .extracting(Point::toMs)
                .isEqualTo(300_000L);
        assertThat(history.after(897_000)).hasSize(2);
    }

    private static Reading reading(long timeMs, TimeTotals times, ProcessorTotals... processors) {
        return new Reading(timeMs, timeMs * MS, times, List.of(processors));
    }

    private static ProcessorTotals processor(int id, long requests) {
        return new ProcessorTotals(id, "L", 1, 0, 0, requests, requests * 10, requests * 20, requests * MS);
    }
}
