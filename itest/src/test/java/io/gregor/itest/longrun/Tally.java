package io.gregor.itest.longrun;

import java.time.LocalTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Shared: any thread. What the application of one client library sees. Its records are numbered from 0. */
final class Tally {
    private final String library;
    private final BitSet acknowledged = new BitSet();
    private final BitSet completed = new BitSet();
    private final BitSet read = new BitSet();
    private final List<String> errors = new ArrayList<>();
    private int reads;
    private int consumerRestarts;

    Tally(String library) {
        this.library = library;
    }

    /** Also the name of its topic and its group. */
    String library() {
        return library;
    }

    /** Takes a line that a client in another process printed. */
    synchronized void accept(String event) {
        String[] words = event.split(" ", 3);
        switch (words[0]) {
            case "acknowledged" -> acknowledged(Integer.parseInt(words[1]));
            case "failed" -> failed(Integer.parseInt(words[1]), words[2]);
            case "read" -> read(Integer.parseInt(words[1]));
            case "restarted" -> consumerRestarts++;
            default -> error(event);
        }
    }

    synchronized void acknowledged(int number) {
        completed.set(number);
        acknowledged.set(number);
    }

    synchronized void failed(int number, String error) {
        completed.set(number);
        error("record=" + number + " " + error);
    }

    synchronized void read(int number) {
        read.set(number);
        reads++;
    }

    synchronized void error(String error) {
        errors.add(LocalTime.now() + " " + error);
    }

    synchronized List<String> errors() {
        return List.copyOf(errors);
    }

    /** The number after the last record that has an outcome. */
    synchronized int end() {
        return completed.length();
    }

    /** Whether each record below {@code end} has failed, or is acknowledged and read. */
    synchronized boolean isSettledUpTo(int end) {
        return completed.nextClearBit(0) >= end && missingFrom(read, end).isEmpty();
    }

    /** The acknowledged records below {@code end} that are not among these. */
    synchronized BitSet missingFrom(BitSet records, int end) {
        BitSet missing = acknowledged.get(0, end);
        missing.andNot(records);
        return missing;
    }

    @Override
    public synchronized String toString() {
        return "%s: acknowledged=%d read=%d readAgain=%d consumerRestarts=%d errors=%d"
                .formatted(
                        library,
                        acknowledged.cardinality(),
                        read.cardinality(),
                        reads - read.cardinality(),
                        consumerRestarts,
                        errors.size());
    }
}
