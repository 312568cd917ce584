package io.gregor.shared.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.Request;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.junit.jupiter.api.Test;

class AsyncResponsesTest {
    private final List<Object> responses = new ArrayList<>();
    private boolean hasResponse;
    private final Request request = (Request) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Request.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("apiKey") || method.getName().equals("apiVersion")) {
                    return (short) 0;
                }
                if (hasResponse) {
                    throw new IllegalStateException("responded twice");
                }
                responses.add(arguments[0]);
                return null;
            });

    @Test
    void respondsWhenTheFutureCompletesAndNotBefore() {
        CompletableFuture<HeartbeatResponseData> result = new CompletableFuture<>();
        HeartbeatResponseData message = new HeartbeatResponseData();
        AsyncResponses.sendMessage(request, result);
        assertThat(responses).isEmpty();

        result.complete(message);

        assertThat(responses).containsExactly(message);
    }

    @Test
    void respondsWithTheCauseOfAFailure() {
        NotCoordinatorException cause = new NotCoordinatorException("moved");

        AsyncResponses.sendMessage(
                request, CompletableFuture.<HeartbeatResponseData>failedFuture(new CompletionException(cause)));

        assertThat(responses).containsExactly(cause);
    }

    @Test
    void respondsWithAnErrorIfBuildingTheResponseFails() {
        IllegalStateException broken = new IllegalStateException("broken");

        AsyncResponses.<HeartbeatResponseData>send(
                request, CompletableFuture.completedFuture(new HeartbeatResponseData()), data -> {
                    throw broken;
                });
        AsyncResponses.send(
                request, CompletableFuture.completedFuture(new HeartbeatResponseData()), HeartbeatResponse::new);

        assertThat(responses).hasSize(2).contains(broken);
        assertThat(responses.get(1)).isInstanceOf(HeartbeatResponse.class);
    }

    @Test
    void earlyResponseIsTheOnlyOne() {
        CompletableFuture<HeartbeatResponseData> result = new CompletableFuture<>();
        HeartbeatResponseData early = new HeartbeatResponseData().setErrorCode((short) 27);
        AsyncResponses.sendMessage(request, AsyncResponses.orEarly(request, result, () -> early));
        Runnable forceComplete = (Runnable) responses.remove(0);

        forceComplete.run();
        result.complete(new HeartbeatResponseData());

        assertThat(responses).containsExactly(early);
    }

    @Test
    void completedResultNeedsNoEarlyResponse() {
        HeartbeatResponseData message = new HeartbeatResponseData();
        AsyncResponses.sendMessage(
                request,
                AsyncResponses.orEarly(
                        request, CompletableFuture.completedFuture(message), HeartbeatResponseData::new));

        assertThat(responses).containsExactly(message);
    }

    @Test
    void buildsTheMessageFromTheResult() {
        AsyncResponses.sendMessage(
                request, CompletableFuture.completedFuture((short) 27), new HeartbeatResponseData()::setErrorCode);

        assertThat(responses).containsExactly(new HeartbeatResponseData().setErrorCode((short) 27));
    }

    @Test
    void sendsTheExceptionOfACallbackAsAnError() {
        RuntimeException fault = new IllegalArgumentException("broken");

        AsyncResponses.fail(request, fault);

        assertThat(responses).containsExactly(fault);
    }

    @Test
    void failingARequestThatHasAResponseDoesNotThrow() {
        hasResponse = true;

        AsyncResponses.fail(request, new IllegalArgumentException("broken"));

        assertThat(responses).isEmpty();
    }
}
