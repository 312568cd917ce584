package io.gregor.dispatch.internal.filter;

import static io.gregor.dispatch.internal.filter.FilterFixture.NEW_KEY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.dispatch.internal.FakeConnection;
import io.gregor.dispatch.internal.Frames;
import io.gregor.testing.FakeReference;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ErrorsOfNewApisTest {
    private static final int LENGTH_AND_HEADER_BYTES = 9;

    private final FilterFixture node = new FilterFixture();

    @AfterEach
    void close() {
        node.filters.registry.close();
    }

    @Test
    void bodyFollowsTheCodeZeroAndNoMessageWhichFiltersDoNotSee() {
        node.filters.add(
                Filters.onBoth(
                        request -> {},
                        response ->
                                node.seen.add(UTF_8.decode(response.bodyBytes()).toString())),
                NEW_KEY);

        assertThat(call(request -> request.respondBytes(UTF_8.encode("a")))).containsExactly(0, 0, 0, 'a');
        assertThat(node.seen).containsExactly("a");
    }

    @Test
    void exceptionBecomesItsCodeAndMessage() {
        assertThat(call(request -> {
                    throw new InvalidRequestException("no");
                }))
                .containsExactly(0, 42, 3, 'n', 'o');
    }

    @Test
    void unexpectedExceptionKeepsItsMessageToItself() {
        byte[] body = call(request -> request.respondError(new IllegalStateException("secret")));

        assertThat(body).startsWith(-1, -1).asString(UTF_8).doesNotContain("secret");
    }

    @Test
    void filterCanRefuse() {
        node.filters.add(Filters.onRequest(request -> request.refuse(Errors.POLICY_VIOLATION, "no")), NEW_KEY);

        assertThat(call(Request::respondNothing)).containsExactly(0, 44, 3, 'n', 'o');
    }

    private byte[] call(RequestHandler handler) {
        node.services.add(handler, new FakeReference<>(99, 0, Map.of("api.key", NEW_KEY, "api.errors", true), null));
        node.take(Frames.newApi(NEW_KEY, 0));
        return Utils.toArray(FakeConnection.written(node.posted()).position(LENGTH_AND_HEADER_BYTES));
    }
}
