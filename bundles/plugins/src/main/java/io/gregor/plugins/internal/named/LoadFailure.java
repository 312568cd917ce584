package io.gregor.plugins.internal.named;

/** Tells the operator why a plugin's class failed. Immutable. */
public final class LoadFailure {
    private LoadFailure() {}

    /** The message of the root cause; for a missing class, also what to do. */
    public static String reason(Throwable fault) {
        Throwable root = fault;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        if (root instanceof ClassNotFoundException) {
            return "it needs the class " + root.getMessage()
                    + "; put the plugin's jar and the jars of its libraries into one folder in deploy/";
        }
        return root.getMessage() == null || root instanceof LinkageError ? root.toString() : root.getMessage();
    }
}
