package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeCluster;
import io.gregor.testing.FakeRequest;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class NicknamesTest {
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void firstUserKeepsTheNickname() {
        cluster.put("nicknames", "ada", "User:alice");

        assertThat(ask("ada")).isEqualTo("taken");
        assertThat(ask("bob")).isEqualTo("yours");
    }

    private String ask(String nickname) {
        Nicknames handler = new Nicknames();
        handler.state = cluster;
        FakeRequest request = FakeRequest.ofBytes(10_201, 0, UTF_8.encode(nickname));
        handler.handle(request);
        return UTF_8.decode(request.answer(ByteBuffer.class)).toString();
    }
}
