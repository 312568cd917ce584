package io.gregor.launcher;

import java.util.Map;

/** Fails in whichever of its members a component description names. */
public final class FailingComponent {
    public FailingComponent() {}

    public FailingComponent(Map<String, Object> properties) {
        throw new IllegalStateException("in the constructor");
    }

    public void activate() {
        throw new IllegalStateException("in activate");
    }

    public void start() {
        throw new IllegalStateException("in start");
    }
}
