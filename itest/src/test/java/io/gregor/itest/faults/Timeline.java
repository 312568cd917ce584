package io.gregor.itest.faults;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Shared: any thread. What happened in a run. All times are milliseconds since the epoch. */
public final class Timeline {
    public enum Lane {
        FAULT,
        CHANGE,
        NOTE
    }

    public record Event(Lane lane, String name, String detail, long beginMs, long endMs) {}

    /**
     * A broken promise, which fails the run.
     *
     * @param check the kind, such as {@code lost}
     */
    public record Finding(String check, String detail, long atMs) {}

    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final List<Finding> findings = new CopyOnWriteArrayList<>();
    private final Consumer<String> progress;

    public Timeline(Consumer<String> progress) {
        this.progress = progress;
    }

    /** Adds an event that ends now. */
    public void add(Lane lane, String name, String detail, long beginMs) {
        long nowMs = System.currentTimeMillis();
        events.add(new Event(lane, name, detail, beginMs, nowMs));
        progress.accept("%-7s %s: %s (%d s)"
                .formatted(lane.name().toLowerCase(Locale.ROOT), name, detail, (nowMs - beginMs) / 1000));
    }

    public void note(String name, String detail) {
        add(Lane.NOTE, name, detail, System.currentTimeMillis());
    }

    /** Each finding is kept and printed, so the caller limits their number. */
    public void finding(String check, String detail) {
        findings.add(new Finding(check, detail, System.currentTimeMillis()));
        progress.accept("FINDING " + check + ": " + detail);
    }

    /** In the order of their beginnings. */
    public List<Event> events() {
        return events.stream().sorted(Comparator.comparingLong(Event::beginMs)).toList();
    }

    public List<Finding> findings() {
        return List.copyOf(findings);
    }
}
