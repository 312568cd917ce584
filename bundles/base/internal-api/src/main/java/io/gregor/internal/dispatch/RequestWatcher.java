package io.gregor.internal.dispatch;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Follows some requests of a role for a while; see {@link DispatchView#watch}. Shared: processors and handler threads
 * call it, so no method may block. It must neither change nor keep a body, which is null for a new API key.
 */
public interface RequestWatcher {
    /** Sees each request of the role before its filters. Only now may it read a Produce request's records. */
    void arrived(RequestContext context, @Nullable AbstractRequest body);

    /** Whether it wants the times of this request. */
    boolean selects(RequestContext context, @Nullable AbstractRequest body);

    /** The authorizer has denied something to any request, which need not fail because of that. */
    void denied(RequestContext context, AclOperation operation, ResourceType type, String name);

    /** The response to a selected request is written or dropped. */
    void completed(TimedRequest request);
}
