package io.gregor.shared.fault;

import java.util.ArrayList;
import java.util.List;

/** Follows the causes of an exception to a limited depth, because they can form a circle. Immutable. */
public final class Causes {
    /** How many exceptions of a chain are looked at. */
    public static final int MAX_DEPTH = 20;

    private Causes() {}

    /** The exception and its causes, outermost first. */
    public static List<Throwable> chain(Throwable fault) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable one = fault; one != null && chain.size() < MAX_DEPTH; one = one.getCause()) {
            chain.add(one);
        }
        return chain;
    }

    /** The innermost cause, or the exception itself if it has none. */
    public static Throwable root(Throwable fault) {
        List<Throwable> chain = chain(fault);
        return chain.get(chain.size() - 1);
    }
}
