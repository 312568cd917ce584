package io.gregor.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;

/**
 * Checks that a parser takes linear time and no stack: ten times the input may take at most twenty times as long. An
 * input is one piece, repeated inside a frame. Immutable.
 *
 * <p>The load of the machine does not decide. Only the thread's CPU time counts, and only the fastest of several
 * rounds. An input that is parsed in less than {@link #FLOOR} passes at once, so a linear parser usually costs one call.
 */
public final class Growth {
    /** The place of the repeated piece in a frame. */
    public static final String RUN = "<run>";

    /** In a piece, the number of the repetition. */
    public static final String NUMBER = "<n>";

    private static final int SMALL_CHARS = 5_000;
    private static final int FACTOR = 10;
    private static final int LIMIT = 20;
    private static final int WARM_UP_ROUNDS = 1;
    private static final int ROUNDS = 10;
    private static final int SLOW_ROUNDS = 2;
    private static final Duration FLOOR = Duration.ofMillis(100);
    private static final Duration SLOW = Duration.ofSeconds(5);
    private static final Duration HANG = Duration.ofMinutes(10);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final List<String> USUAL_PIECES =
            List.of("a", "1", " ", "\n", "-", ".", ",", ":", "=", "\\", "\"", "{", "[", "a.", "a ", "a,");

    /** A pattern backtracks when the end of a run does not fit, and a dot takes no line break. */
    private static final List<String> ENDS = List.of("", "\n!");

    /** The code under test. */
    public interface Parser {
        void parse(String input) throws Exception;
    }

    private final List<String> frames;
    private final List<String> pieces;
    private final List<Class<?>> refusals;

    private Growth(List<String> frames, List<String> pieces, List<Class<?>> refusals) {
        this.frames = frames;
        this.pieces = pieces;
        this.refusals = refusals;
    }

    /** Puts runs of letters, blanks and punctuation into these frames, in the place of {@link #RUN}. */
    public static Growth in(String... frames) {
        return new Growth(List.of(frames), USUAL_PIECES, List.of());
    }

    /** Also repeats these pieces of the format. */
    public Growth repeating(String... more) {
        return new Growth(
                frames, Stream.concat(pieces.stream(), Stream.of(more)).toList(), refusals);
    }

    /** Repeats these pieces and no others. */
    public Growth repeatingOnly(String... only) {
        return new Growth(frames, List.of(only), refusals);
    }

    /** Sets the exceptions with which the parser may refuse an input. */
    public Growth refusing(Class<?>... exceptions) {
        return new Growth(frames, pieces, List.of(exceptions));
    }

    /** Runs the parser. The first failure is thrown as an AssertionError that names the shape of the input. */
    public void check(Parser parser) {
        Assertions.assertTimeoutPreemptively(HANG, () -> {
            for (String frame : frames) {
                for (String piece : pieces) {
                    for (String end : ENDS) {
                        check(parser, new Shape(frame, piece, end));
                    }
                }
            }
        });
    }

    /** The small input is parsed ten times in one measurement, so that a coarse clock errs alike for both. */
    private void check(Parser parser, Shape shape) {
        String small = shape.text(SMALL_CHARS);
        String large = shape.text(FACTOR * SMALL_CHARS);
        long smallNs = Long.MAX_VALUE;
        long largeNs = Long.MAX_VALUE;
        for (int round = 0; round < (largeNs > SLOW.toNanos() ? SLOW_ROUNDS : ROUNDS); round++) {
            largeNs = Math.min(largeNs, meanNs(parser, shape, large, 1));
            if (largeNs < FLOOR.toNanos()) {
                return;
            }
            smallNs = Math.min(smallNs, meanNs(parser, shape, small, FACTOR));
            if (round >= WARM_UP_ROUNDS && largeNs <= LIMIT * smallNs) {
                return;
            }
        }
        throw new AssertionError("ten times the input takes more than twenty times as long: " + shape + " smallUs="
                + smallNs / 1000 + " largeUs=" + largeNs / 1000);
    }

    private long meanNs(Parser parser, Shape shape, String input, int calls) {
        long beforeNs = THREADS.getCurrentThreadCpuTime();
        for (int i = 0; i < calls; i++) {
            try {
                parser.parse(input);
            } catch (StackOverflowError overflow) {
                throw new AssertionError("the stack overflows: " + shape, overflow);
            } catch (Exception fault) {
                if (refusals.stream().noneMatch(type -> type.isInstance(fault))) {
                    throw new AssertionError("an input fails: " + shape, fault);
                }
            }
        }
        return (THREADS.getCurrentThreadCpuTime() - beforeNs) / calls;
    }

    private record Shape(String frame, String piece, String end) {
        String text(int chars) {
            StringBuilder run = new StringBuilder();
            for (int i = 0; run.length() < chars; i++) {
                run.append(piece.replace(NUMBER, String.valueOf(FACTOR * SMALL_CHARS + i)));
            }
            return frame.replace(RUN, run + end);
        }

        @Override
        public String toString() {
            return ("frame='" + frame + "' piece='" + piece + "' end='" + end + "'").replace("\n", "\\n");
        }
    }
}
