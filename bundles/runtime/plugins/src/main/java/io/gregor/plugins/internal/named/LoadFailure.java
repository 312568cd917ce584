package io.gregor.plugins.internal.named;

import io.gregor.shared.fault.Causes;
import javax.management.JMException;

/** Tells the operator why a plugin's class failed. Immutable. */
public final class LoadFailure {
    private LoadFailure() {}

    /** The message of the root cause; for a missing class, also what to do. */
    public static String reason(Throwable fault) {
        Throwable root = Causes.root(fault);
        if (root instanceof ClassNotFoundException) {
            return "it needs the class " + root.getMessage()
                    + "; put the plugin's jar and the jars of its libraries into one folder in deploy/";
        }
        boolean isOnlyAName = root instanceof LinkageError || root instanceof JMException;
        return root.getMessage() == null || isOnlyAName ? root.toString() : root.getMessage();
    }
}
