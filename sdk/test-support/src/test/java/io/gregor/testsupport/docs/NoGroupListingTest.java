package io.gregor.testsupport.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.testing.FakeCluster;
import io.gregor.testing.FakeRequest;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class NoGroupListingTest {
    @Test
    void respondsOnlyToClientsWithTheRight() {
        FakeCluster cluster = new FakeCluster();
        NoGroupListing handler = new NoGroupListing();
        handler.clients = cluster;
        ListGroupsRequest body = new ListGroupsRequest.Builder(new ListGroupsRequestData()).build();
        FakeRequest allowed = new FakeRequest(body);
        handler.handle(allowed);
        assertThat(allowed.answer(ListGroupsResponse.class).data().groups()).isEmpty();

        cluster.deny(KafkaPrincipal.ANONYMOUS, AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster");

        assertThatThrownBy(() -> handler.handle(new FakeRequest(body)))
                .isInstanceOf(ClusterAuthorizationException.class);
    }
}
