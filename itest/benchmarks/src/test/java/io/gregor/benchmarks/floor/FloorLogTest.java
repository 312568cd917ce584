package io.gregor.benchmarks.floor;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.benchmarks.cluster.Request;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FloorLogTest {
    @Test
    void servesTheFirstAndTheLastBatchAfterAWarmUp(@TempDir Path folder) throws IOException {
        FloorLog log = new FloorLog(folder);
        long last = 0;
        for (int batch = 0; batch < 25_000; batch++) {
            last = log.append(Request.batch(1, 100));
        }

        assertThat(firstOffsetRead(log, 0)).isZero();
        assertThat(firstOffsetRead(log, last)).isEqualTo(last);
    }

    private static long firstOffsetRead(FloorLog log, long offset) {
        return log.read(offset, 1_024).batches().iterator().next().baseOffset();
    }
}
