package io.gregor.testsupport.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeCluster;
import io.gregor.testing.FakeFilteredRequest;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class SlowJoinsTest {
    @Test
    void throttlesOnlyWithoutTheRight() {
        FakeCluster cluster = new FakeCluster();
        SlowJoins filter = new SlowJoins();
        filter.clients = cluster;
        FakeFilteredRequest join =
                new FakeFilteredRequest(new JoinGroupRequest.Builder(new JoinGroupRequestData()).build());
        filter.filterRequest(join);
        assertThat(cluster.throttled(join.context())).isZero();

        cluster.deny(KafkaPrincipal.ANONYMOUS, AclOperation.ALTER, ResourceType.CLUSTER, "kafka-cluster");
        filter.filterRequest(join);

        assertThat(cluster.throttled(join.context())).hasMillis(200);
    }
}
