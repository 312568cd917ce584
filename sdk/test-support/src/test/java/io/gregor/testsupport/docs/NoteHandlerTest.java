package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.RequestHandler;
import io.gregor.testing.FakeCluster;
import io.gregor.testing.FakeRequest;
import io.gregor.testing.RequestHandlerContract;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class NoteHandlerTest extends RequestHandlerContract {
    private final FakeCluster cluster = new FakeCluster().withTopic("notes");
    private final FakeRequest request = requests().get(0);

    @Override
    protected RequestHandler handler() {
        NoteHandler handler = new NoteHandler();
        handler.topics = cluster;
        return handler;
    }

    @Override
    protected List<FakeRequest> requests() {
        return List.of(FakeRequest.ofBytes(10_200, 0, UTF_8.encode("hello")));
    }

    @Test
    void appendsTheNote() {
        handler().handle(request);

        assertThat(request.answer()).isEqualTo(UTF_8.encode("offset=0"));
        assertThat(cluster.values("notes")).containsExactly("hello");
    }

    @Test
    void refusesACallerWhoMayNotWrite() {
        cluster.deny(KafkaPrincipal.ANONYMOUS, AclOperation.WRITE, ResourceType.TOPIC, "notes");

        handler().handle(request);

        assertThat(request.answer()).isInstanceOf(TopicAuthorizationException.class);
        assertThat(cluster.values("notes")).isEmpty();
    }
}
