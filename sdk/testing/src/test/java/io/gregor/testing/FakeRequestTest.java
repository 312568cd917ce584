package io.gregor.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.Request;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.junit.jupiter.api.Test;

class FakeRequestTest {
    private final FakeRequest request = FakeRequest.parsed(ApiKeys.HEARTBEAT, 4, new HeartbeatRequestData());

    @Test
    void withoutANextHandlerTheVersionIsUnsupported() {
        request.passOn();

        assertThat(request.answer(HeartbeatResponse.class).error()).isEqualTo(Errors.UNSUPPORTED_VERSION);
    }

    @Test
    void requestBelongsToTheNextHandlerUntilThatResponds() {
        request.next(next -> next.onForceComplete(() -> next.respond(new HeartbeatResponseData())));
        request.passOn(HeartbeatResponse.class, request::respond);
        assertThatThrownBy(request::respondNothing).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(request::passOn).isInstanceOf(IllegalStateException.class);

        request.forceComplete();

        assertThat(request.answer(HeartbeatResponse.class).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void closedConnectionSkipsTheCallback() {
        request.next(Request::closeConnection).passOn(HeartbeatResponse.class, request::respond);

        assertThat(request.answer()).isEqualTo(FakeRequest.CLOSED);
    }

    @Test
    void bytesGoBothWays() {
        FakeRequest echo =
                FakeRequest.ofBytes(10_000, 0, UTF_8.encode("sent")).next(next -> next.respondBytes(next.bodyBytes()));

        echo.passOnBytes(UTF_8.encode("changed"), echo::respondBytes);

        assertThat(echo.answer()).isEqualTo(UTF_8.encode("changed"));
    }
}
