package io.gregor.controller.internal;

import io.gregor.shared.security.AclHosts;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.AclDeleteResult.AclBindingDeleteResult;

/**
 * The filters of one DeleteAcls request. Each is applied in all {@link AclHosts#spellings} of its host. Immutable.
 *
 * @param asked the filters, in request order
 */
public record AclDeletions(List<AclBindingFilter> asked) {
    /** The filters to pass to the authorizer. */
    public List<AclBindingFilter> filters() {
        return asked.stream()
                .flatMap(filter -> AclHosts.spellings(filter).stream())
                .toList();
    }

    /** Merges the authorizer's results into one result per filter of the request. */
    public List<AclDeleteResult> results(List<AclDeleteResult> ofFilters) {
        List<AclDeleteResult> results = new ArrayList<>();
        int start = 0;
        for (AclBindingFilter filter : asked) {
            int end = start + AclHosts.spellings(filter).size();
            results.add(merge(ofFilters.subList(start, end)));
            start = end;
        }
        return results;
    }

    private static AclDeleteResult merge(List<AclDeleteResult> parts) {
        List<AclBindingDeleteResult> deleted = new ArrayList<>();
        for (AclDeleteResult part : parts) {
            if (part.exception().isPresent()) {
                return part;
            }
            deleted.addAll(part.aclBindingDeleteResults());
        }
        return new AclDeleteResult(deleted);
    }
}
