package io.gregor.itest.faults.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Shared: any thread. The process {@code faulty-disk}, which covers one directory. The files stay there when it ends. */
final class FaultyDisk implements AutoCloseable {
    enum State {
        FULL("full"),
        READ_ONLY("read-only"),
        FAILING("failing");

        final String word;

        State(String word) {
            this.word = word;
        }
    }

    private final Path program;
    private final Path directory;
    private Process process;

    FaultyDisk(Path program, Path directory) {
        this.program = program;
        this.directory = directory;
        mount();
    }

    synchronized void become(State state) {
        exchange(state.word + "\n", state.word);
    }

    /** Writes to the files of each folder with this name wait until {@link #resume}. */
    synchronized void hang(String folder) {
        exchange("hang /" + folder + "/\n", "hang");
    }

    /** Returns the number of writes that have waited. */
    synchronized int resume() {
        return Integer.parseInt(exchange("resume\n", "hungWrites=").split("=")[1]);
    }

    /**
     * Drops what was not synced, and says how much that was. The new mount empties the kernel's cache.
     *
     * @param keptPercent how much of each file's unsynced end has reached the disk
     */
    synchronized String losePower(int keptPercent) {
        String loss = exchange("power-loss " + keptPercent + "\n", "lostBytes=");
        close();
        mount();
        return loss;
    }

    /** Mounts anew, because the kernel would report a failed writeback to the next process that syncs the file. */
    synchronized void repair() {
        close();
        mount();
    }

    @Override
    public synchronized void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        process.onExit().join();
    }

    private void mount() {
        try {
            process = new ProcessBuilder(program.toString(), directory.toString())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        exchange("", "mounted");
    }

    private String exchange(String command, String expected) {
        try {
            process.outputWriter(UTF_8).append(command).flush();
            String answer = process.inputReader(UTF_8).readLine();
            if (answer == null || !answer.startsWith(expected)) {
                throw new IllegalStateException("faulty-disk failed: directory=" + directory + " answer=" + answer
                        + "; it needs root and /dev/fuse");
            }
            return answer;
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
