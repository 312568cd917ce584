package io.gregor.internal.broker;

/** Moves leadership away from this broker before the node stops. A service of the broker bundle. Shared: any thread. */
public interface ControlledShutdown {
    /**
     * Has the controller elect other leaders and fence this broker, which cannot return without a restart. Blocks for two
     * minutes at most.
     *
     * @return false if no controller has confirmed it
     */
    boolean run();
}
