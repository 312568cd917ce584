package io.gregor.plugins.internal.jar;

/**
 * A deployment, a trial or an update cannot go on, for example because its jar is faulty, requests fail or the node
 * stops. Carries a one-line reason and advice for the operator. Immutable.
 */
public final class RefusedChangeException extends Exception {
    private static final long serialVersionUID = 1;

    private final String advice;
    private final String missingPackage;

    public RefusedChangeException(String reason, String advice) {
        this(reason, advice, "");
    }

    public RefusedChangeException(String reason, String advice, String missingPackage) {
        super(reason);
        this.advice = advice;
        this.missingPackage = missingPackage;
    }

    /** The package, or the namespace of another requirement, without which it does not resolve; empty if that is not the reason. */
    public String missingPackage() {
        return missingPackage;
    }

    /** What to do, such as {@code build it against io.gregor.api 1.0}. */
    public String advice() {
        return advice;
    }

    /** Reason and advice on one line. */
    public String line() {
        return reason() + "; " + advice;
    }

    /** What is wrong. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
