package io.gregor.internal.request;

/** A request in flight that can be completed early, for example when its connection drains. Shared: any thread. */
public interface ForceCompletable {
    /**
     * Makes a delayed request, such as a Fetch or a JoinGroup, respond with what it has. A request that is being
     * processed continues. The response takes the usual path. Never blocks. A second call, or a call after the
     * response, has no effect.
     */
    void forceComplete();
}
