package io.gregor.itest.faults.hosts;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.faults.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveHeapTest {
    private static final String FULL = "[2026-12-27T06:20:01.114+0000] GC(31) Pause Full (Allocation Failure) ";

    private final Timeline timeline = new Timeline(line -> {});
    private Path console;
    private LiveHeap heap;

    @BeforeEach
    void open(@TempDir Path home) {
        console = home.resolve("console.log");
        heap = new LiveHeap("node 1", console, timeline);
    }

    @Test
    void findsAnExcessOnceAlsoIfItHasPassed() throws IOException {
        print(FULL + "400M->201M(494M) 300.1ms\n" + FULL + "400M->330M(494M) 1ms\n" + FULL + "400M->60M(494M) 1ms\n");

        assertThat(heap.check()).hasValue(60);
        assertThat(timeline.findings()).singleElement().asString().contains("heap-filled", "liveMb=201");
        assertThat(heap.mostMb()).isEqualTo(330);
    }

    @Test
    void ignoresGarbage() throws IOException {
        print("GC(30) Pause Young (Allocation Failure) 450M->320M(494M) 9.2ms\n" + FULL + "450M->200M(494M) 1ms\n");

        assertThat(heap.check()).hasValue(200);
        assertThat(timeline.findings()).isEmpty();
    }

    @Test
    void readsEachLineOnceItIsWhole() throws IOException {
        print("größer\n" + FULL + "400M->2");
        assertThat(heap.check()).isEmpty();

        print("50M(494M) 1ms\n");
        assertThat(heap.check()).hasValue(250);
        assertThat(heap.check()).isEmpty();
    }

    private void print(String text) throws IOException {
        Files.writeString(console, text, CREATE, APPEND);
    }
}
