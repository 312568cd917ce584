package io.gregor.testsupport.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gregor.api.RequestHandler;
import io.gregor.testing.FakeRequest;
import io.gregor.testing.RequestHandlerContract;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.junit.jupiter.api.Test;

class KeepLedgersTest extends RequestHandlerContract {
    @Override
    protected RequestHandler handler() {
        return new KeepLedgers();
    }

    @Override
    protected List<FakeRequest> requests() {
        return List.of(deletion("orders"));
    }

    @Test
    void clientGetsTheRefusalOfTheNextHandler() {
        FakeRequest request =
                deletion("orders").next(next -> next.respondError(Errors.TOPIC_AUTHORIZATION_FAILED.exception()));

        handler().handle(request);

        var response = request.answer(DeleteTopicsResponse.class);
        assertEquals(Map.of(Errors.TOPIC_AUTHORIZATION_FAILED, 1), response.errorCounts());
    }

    @Test
    void ledgerIsNotPassedOn() {
        FakeRequest request = deletion("ledger-eu");

        assertThrows(PolicyViolationException.class, () -> handler().handle(request));
        assertNull(request.passed());
    }

    private static FakeRequest deletion(String topic) {
        var data = new DeleteTopicsRequestData().setTopicNames(List.of(topic));
        return new FakeRequest(new DeleteTopicsRequest.Builder(data).build());
    }
}
