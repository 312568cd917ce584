package io.gregor.launcher;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.FrameworkListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Ends the node when a bundle of the distribution, or one of its components, fails to start. A failing plugin never
 * ends it; the {@code plugins} bundle reports that. Shared: any thread.
 */
final class StartFaults implements FrameworkListener, BundleLog.ComponentErrors {
    private static final Logger LOGGER = LoggerFactory.getLogger(StartFaults.class);

    /**
     * How Declarative Services says that it gives a component up. An exception from a bind or deactivate method is not
     * among these: the component stays in order, and the cause may be a plugin's service. {@code ScrPhrasesTest}
     * provokes each phrase.
     */
    private static final Pattern GIVEN_UP = Pattern.compile("(Error during instantiation"
            + "|The (activate|start) method has thrown"
            + "|Could not load implementation"
            + "|Cannot register component"
            + "|descriptor entry"
            + "|Component will fail)");

    private final DistributionBundles distribution;
    private final NodeFailure failure;

    StartFaults(DistributionBundles distribution, NodeFailure failure) {
        this.distribution = distribution;
        this.failure = failure;
    }

    @Override
    public void frameworkEvent(FrameworkEvent event) {
        if (event.getType() != FrameworkEvent.ERROR) {
            return;
        }
        Bundle bundle = event.getBundle();
        Throwable fault = event.getThrowable();
        LOGGER.atLevel(PluginLocation.isOf(bundle) ? Level.DEBUG : Level.ERROR)
                .setCause(fault)
                .log("bundle fails: bundle={} reason={}", bundle.getSymbolicName(), reason(fault));
        if (fault instanceof BundleException && distribution.contains(bundle) && !failure.isEnding()) {
            failure.report(
                    "bundle=" + bundle.getSymbolicName() + " cannot start: " + reason(fault) + "; " + wayOut(fault),
                    null);
        }
    }

    /** The compression libraries load from copies in the temporary directory. */
    static String wayOut(Throwable fault) {
        return rootCause(fault) instanceof UnsatisfiedLinkError
                ? "the node loads native libraries from directory=" + System.getProperty("java.io.tmpdir")
                        + ", so check that it is not mounted with noexec"
                : "check that the distribution is complete";
    }

    /** An activation that is overtaken by the stop of its bundle may fail without harm. */
    @Override
    public boolean take(Bundle bundle, String component, String message, @Nullable Throwable cause) {
        boolean isRunning = (bundle.getState() & (Bundle.STARTING | Bundle.ACTIVE)) != 0;
        if (!isRunning
                || !distribution.contains(bundle)
                || !GIVEN_UP.matcher(message).find()) {
            return false;
        }
        boolean isNamed = !component.equals(org.osgi.service.log.Logger.ROOT_LOGGER_NAME);
        String what = (isNamed ? "component=" + component : "bundle=" + bundle.getSymbolicName()) + " cannot start";
        failure.report(cause == null ? what + ": " + message : what, cause);
        return true;
    }

    /** The root cause on one line. The exceptions that wrap it add nothing. */
    static String reason(Throwable fault) {
        Throwable inner = rootCause(fault);
        String text = inner.getMessage() == null ? inner.toString() : inner.getMessage();
        boolean isPlain = inner instanceof BundleException || inner == fault;
        return (isPlain ? text : inner.getClass().getSimpleName() + ": " + text)
                .replaceFirst(" Unresolved requirements: .*", "") // repeats the first part
                .replaceAll("\\s+", " ");
    }

    private static Throwable rootCause(Throwable fault) {
        Throwable inner = fault;
        for (@Nullable Throwable cause = fault.getCause(); cause != null; cause = cause.getCause()) {
            inner = cause;
        }
        return inner;
    }
}
