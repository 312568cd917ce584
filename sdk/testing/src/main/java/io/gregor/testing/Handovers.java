package io.gregor.testing;

import io.gregor.internal.handover.Handover;
import java.util.Map;
import org.osgi.framework.BundleContext;

/** Makes the {@link Handover} for a component under test that registers no lasting service. Immutable. */
public final class Handovers {
    private Handovers() {}

    /** A component that stops closes its state. */
    public static Handover ofStoppingNode() {
        return new Handover(() -> false, Fake.of(BundleContext.class, Map.of()));
    }

    /** A component that stops leaves its state, and the next one takes it. */
    public static Handover ofRunningNode() {
        return new Handover(() -> true, Fake.of(BundleContext.class, Map.of()));
    }
}
