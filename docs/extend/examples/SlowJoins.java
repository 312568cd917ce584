package io.gregor.testsupport.docs;

import io.gregor.api.FilteredRequest;
import io.gregor.api.FiltersApis;
import io.gregor.api.RequestFilter;
import io.gregor.api.cluster.Clients;
import java.time.Duration;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Throttles the joins of all clients but the cluster's administrators. */
@Component
@FiltersApis(api_key = 11)
public final class SlowJoins implements RequestFilter {
    @Reference
    Clients clients;

    @Override
    public void filterRequest(FilteredRequest request) {
        if (!clients.isAllowed(request.context(), AclOperation.ALTER, ResourceType.CLUSTER, "kafka-cluster")) {
            clients.throttle(request.context(), Duration.ofMillis(200));
        }
    }
}
