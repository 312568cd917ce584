package io.gregor.itest.plugins.wrapper;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DeleteTopicsResponse;

/** Passes every request on from a foreign thread, and signs the refusals of DeleteTopics. Shared: any thread. */
public final class Wrapper implements RequestHandler {
    public static final String SIGNATURE = "seen by the wrapper";

    @Override
    public void handle(Request request) {
        CompletableFuture.runAsync(() -> request.passOn(AbstractResponse.class, response -> {
            if (response instanceof DeleteTopicsResponse deletion) {
                for (var topic : deletion.data().responses()) {
                    if (topic.errorCode() != Errors.NONE.code()) {
                        topic.setErrorMessage(SIGNATURE);
                    }
                }
            }
            request.respond(response);
        }));
    }
}
