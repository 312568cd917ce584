package io.gregor.plugins.internal.deploy;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.util.regex.Pattern;

/** Recognises a new version that fails on something of which the JVM has only one. Immutable. */
final class HeldResources {
    private static final Pattern HELD = Pattern.compile("InstanceAlreadyExistsException|OverlappingFileLockException"
            + "|BindException|Address already in use|already loaded in another classloader");

    private HeldResources() {}

    /** The refusal of a version whose predecessor serves, with the way out if that one may be in its way. */
    static RefusedChangeException explain(RefusedChangeException why) {
        return HELD.matcher(why.line()).find()
                ? new RefusedChangeException(
                        why.reason(),
                        "the previous version runs at the same time and may hold it; if so, restart the node, which"
                                + " starts only the new version")
                : why;
    }
}
