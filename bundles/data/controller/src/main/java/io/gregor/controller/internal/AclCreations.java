package io.gregor.controller.internal;

import io.gregor.shared.security.AclHosts;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.jspecify.annotations.Nullable;

/**
 * The ACLs of one CreateAcls request, divided into valid and refused ones. Immutable.
 *
 * @param valid the ACLs to pass to the authorizer, in request order
 * @param refusals one entry per ACL of the request: why it is refused, or null if it is valid
 */
public record AclCreations(List<AclBinding> valid, List<@Nullable AclCreateResult> refusals) {
    /**
     * Validates the ACLs of a request.
     *
     * @throws InvalidRequestException if an ACL has a pattern, operation or permission that is valid only in filters
     */
    public static AclCreations of(List<AclCreation> asked) {
        List<AclBinding> valid = new ArrayList<>();
        List<@Nullable AclCreateResult> refusals = new ArrayList<>();
        for (AclCreation creation : asked) {
            AclBinding binding = binding(creation);
            String reason = reason(binding);
            if (reason == null) {
                valid.add(binding);
            }
            refusals.add(reason == null ? null : new AclCreateResult(new InvalidRequestException(reason)));
        }
        return new AclCreations(valid, refusals);
    }

    private static AclBinding binding(AclCreation creation) {
        try {
            return AclHosts.canonical(CreateAclsRequest.aclBinding(creation));
        } catch (IllegalArgumentException onlyForFilters) {
            throw new InvalidRequestException(onlyForFilters.getMessage());
        }
    }

    private static @Nullable String reason(AclBinding binding) {
        String name = binding.pattern().name();
        if (binding.pattern().resourceType() == ResourceType.CLUSTER && !name.equals(Resource.CLUSTER_NAME)) {
            return "The only valid name for the CLUSTER resource is " + Resource.CLUSTER_NAME;
        }
        return name.isEmpty() ? "Invalid empty resource name" : null;
    }

    /** Returns the ACLs that the authorizer created. */
    public List<AclBinding> created(List<AclCreateResult> results) {
        List<AclBinding> created = new ArrayList<>();
        for (int i = 0; i < valid.size(); i++) {
            if (results.get(i).exception().isEmpty()) {
                created.add(valid.get(i));
            }
        }
        return created;
    }

    /** Merges the authorizer's results with the refusals into one result per ACL, in request order. */
    public List<AclCreationResult> results(List<AclCreateResult> ofValid) {
        List<AclCreationResult> all = new ArrayList<>();
        int next = 0;
        for (AclCreateResult refusal : refusals) {
            all.add(result(refusal == null ? ofValid.get(next++) : refusal));
        }
        return all;
    }

    private static AclCreationResult result(AclCreateResult created) {
        AclCreationResult result = new AclCreationResult();
        created.exception().ifPresent((ApiException fault) -> {
            ApiError error = ApiError.fromThrowable(fault);
            result.setErrorCode(error.error().code()).setErrorMessage(error.message());
        });
        return result;
    }
}
