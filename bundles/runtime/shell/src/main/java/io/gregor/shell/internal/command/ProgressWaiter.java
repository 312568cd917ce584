package io.gregor.shell.internal.command;

import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Waits for a future and prints progress meanwhile. Owned by the thread that runs the command. */
public final class ProgressWaiter {

    private final PrintStream console;
    private final Supplier<String> progress;
    private final Duration step;
    private String shown = "";

    /**
     * Creates a waiter for one command.
     *
     * @param console receives each progress line at once
     * @param progress returns the current progress, or an empty string
     * @param step how often to poll the progress
     */
    public ProgressWaiter(PrintStream console, Supplier<String> progress, Duration step) {
        this.console = console;
        this.progress = progress;
        this.step = step;
    }

    /**
     * Waits for the future and returns its result.
     *
     * @param late the message if the wait is interrupted; it should say where to find the result later
     * @throws IllegalArgumentException if the future fails or the wait is interrupted
     */
    public <T> T until(CompletableFuture<T> future, String late) {
        while (true) {
            try {
                return future.get(step.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException notYet) {
                showProgress();
            } catch (InterruptedException over) {
                Thread.currentThread().interrupt();
                throw new IllegalArgumentException(late, over);
            } catch (ExecutionException failed) {
                throw new IllegalArgumentException(oneLine(String.valueOf(failed.getCause())), failed);
            }
        }
    }

    /** Prints the progress if it has changed. */
    public void showProgress() {
        String now = progress.get();
        if (!now.isEmpty() && !now.equals(shown)) {
            now.lines().forEach(console::println); // the console of a command escapes a break within a line
            console.flush();
            shown = now;
        }
    }

    public static String oneLine(String text) {
        return text.strip().replaceAll("(?:(?<!\\s)\\s+)?\\R\\s*", "; ");
    }
}
