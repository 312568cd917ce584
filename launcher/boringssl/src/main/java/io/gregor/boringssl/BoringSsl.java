package io.gregor.boringssl;

import io.netty.handler.ssl.OpenSsl;
import java.util.Optional;
import java.util.Set;

/** The native library, which loads at the first call. Shared: any thread. */
public final class BoringSsl {
    private static final Optional<String> PROBLEM = load();

    private BoringSsl() {}

    private static Optional<String> load() {
        try {
            return Optional.ofNullable(OpenSsl.unavailabilityCause()).map(BoringSsl::reason);
        } catch (LinkageError missing) {
            return Optional.of(reason(missing));
        }
    }

    /** Netty lists the file names that it has tried. The first suppressed fault says why the right one has failed. */
    private static String reason(Throwable fault) {
        Throwable first = fault.getSuppressed().length > 0 ? fault.getSuppressed()[0] : fault;
        return (first + (first.getCause() == null ? "" : ", caused by " + first.getCause())).replaceAll("\\s+", " ");
    }

    /** Returns why the library does not load in this process; empty if it does. */
    public static Optional<String> problem() {
        return PROBLEM;
    }

    /** Returns the cipher suites that it has, by Java's names. Call it only if there is no {@link #problem}. */
    public static Set<String> cipherSuites() {
        return OpenSsl.availableJavaCipherSuites();
    }
}
