package io.gregor.handlers.admin.internal;

import io.gregor.api.Request;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.shared.security.AclHosts;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.server.authorizer.Authorizer;

/** Serves DescribeAcls from the active authorizer of one role. Immutable. */
public record DescribeAclsResponder(Authorization authorization) {
    public void respond(Request request) {
        authorization.requireCluster(request.context(), AclOperation.DESCRIBE);
        DescribeAclsRequest body = request.body(DescribeAclsRequest.class);
        request.respond(new DescribeAclsResponse(found(body, authorization.authorizer()), body.version()));
    }

    private static DescribeAclsResponseData found(DescribeAclsRequest body, Optional<Authorizer> authorizer) {
        DescribeAclsResponseData data = new DescribeAclsResponseData();
        if (authorizer.isEmpty()) {
            return data.setErrorCode(Errors.SECURITY_DISABLED.code())
                    .setErrorMessage("No Authorizer is configured on the broker");
        }
        Set<AclBinding> acls = new LinkedHashSet<>();
        AclHosts.spellings(body.filter())
                .forEach(filter -> authorizer.get().acls(filter).forEach(acls::add));
        return data.setResources(DescribeAclsResponse.aclsResources(acls));
    }
}
