package io.gregor.handlers.admin.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeAuthorization;
import io.gregor.testing.FakeRequest;
import java.util.List;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsRequest;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsResponse;
import org.apache.kafka.metadata.MetadataCache;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ScramDescriptionTest {
    private final FakeAuthorization authorization = new FakeAuthorization();
    private final DescribeUserScramCredentialsResponseData credentials = new DescribeUserScramCredentialsResponseData();

    @Test
    void respondsToAClientThatMayDescribeTheCluster() {
        assertThat(ask(null)).isSameAs(credentials);
    }

    @Test
    void refusesAnUnauthorizedRequestForAllUsers() {
        authorization.deny("DESCRIBE kafka-cluster");

        assertThat(ask(null).errorCode()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
        assertThat(ask(null).results()).isEmpty();
    }

    @Test
    void refusesTheRequestForSomeUsersAsKafkaDoes() {
        authorization.deny("DESCRIBE kafka-cluster");

        DescribeUserScramCredentialsResponseData response = ask(List.of(new UserName().setName("alice")));

        assertThat(response.errorCode()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
        assertThat(response.results()).hasSize(1);
    }

    private DescribeUserScramCredentialsResponseData ask(@Nullable List<UserName> users) {
        MetadataCache cache = Fake.of(MetadataCache.class, (proxy, method, arguments) -> credentials);
        ServedMetadata metadata = Fake.of(ServedMetadata.class, (proxy, method, arguments) -> cache);
        FakeRequest request = new FakeRequest(new DescribeUserScramCredentialsRequest.Builder(
                        new DescribeUserScramCredentialsRequestData().setUsers(users))
                .build());
        new ScramDescription(authorization, metadata).respond(request);
        return request.answer(DescribeUserScramCredentialsResponse.class).data();
    }
}
