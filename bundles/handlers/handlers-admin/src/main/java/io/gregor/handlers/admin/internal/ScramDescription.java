package io.gregor.handlers.admin.internal;

import io.gregor.api.Request;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsRequest;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** Serves DescribeUserScramCredentials for one role: lists the mechanisms of users, never their secrets. Immutable. */
public record ScramDescription(Authorization authorization, ServedMetadata metadata) {
    /**
     * Requires DESCRIBE on the cluster. The error response to a request for all users is built here, because Kafka's
     * request class needs user names to build it.
     */
    public void respond(Request request) {
        DescribeUserScramCredentialsRequestData body =
                request.body(DescribeUserScramCredentialsRequest.class).data();
        if (authorization.isAllowed(
                request.context(), AclOperation.DESCRIBE, ResourceType.CLUSTER, Resource.CLUSTER_NAME)) {
            request.respond(
                    new DescribeUserScramCredentialsResponse(metadata.cache().describeScramCredentials(body)));
        } else if (body.users() == null) {
            request.respond(new DescribeUserScramCredentialsResponse(new DescribeUserScramCredentialsResponseData()
                    .setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                    .setErrorMessage(Errors.CLUSTER_AUTHORIZATION_FAILED.message())));
        } else {
            request.respondError(Errors.CLUSTER_AUTHORIZATION_FAILED.exception());
        }
    }
}
