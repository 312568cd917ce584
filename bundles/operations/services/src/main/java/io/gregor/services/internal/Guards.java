package io.gregor.services.internal;

import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/** What stands between a client and a topic. The operation is READ or WRITE. Shared: any thread. */
public interface Guards {
    /** Throws a TopicAuthorizationException unless the authorizer allows it. May block as the authorizer does. */
    void authorize(RequestContext caller, AclOperation operation, String topic);

    /** The name of a filter that would judge this caller, or with null any client. */
    Optional<String> filter(@Nullable RequestContext caller, AclOperation operation, String topic);

    /** Like {@link #filter}, but only for request filters. */
    Optional<String> requestFilter(@Nullable RequestContext caller, AclOperation operation, String topic);

    /** Throws unless the leader's filters can judge the caller. Only record filters can. */
    default void requireNoRequestFilter(RequestContext caller, AclOperation operation, String topic) {
        Optional<String> filter = requestFilter(caller, operation, topic);
        if (filter.isPresent()) {
            throw new PolicyViolationException("filter=" + filter.get() + " guards topic=" + topic
                    + ", so no plugin may " + operation + " it for a client; use a producer or consumer");
        }
    }
}
