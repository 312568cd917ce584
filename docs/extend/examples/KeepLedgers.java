package io.gregor.testsupport.docs;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.api.TopicNames;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.LoggerFactory;

/** Wraps DeleteTopics: nobody may delete a ledger, and the log says who has deleted any other topic. */
@Component(property = "service.ranking:Integer=100")
@ServesApi(api_key = 20)
public final class KeepLedgers implements RequestHandler {
    @Reference
    TopicNames names;

    @Override
    public void handle(Request request) {
        for (var topic : request.body(DeleteTopicsRequest.class).topics()) {
            String name = topic.name() != null
                    ? topic.name()
                    : names.name(topic.topicId()).orElseThrow(() -> new UnknownTopicIdException("unknown topic id"));
            if (name.startsWith("ledger-")) {
                throw new PolicyViolationException("ledgers are never deleted");
            }
        }
        request.passOn(DeleteTopicsResponse.class, response -> {
            for (var topic : response.data().responses()) {
                if (topic.errorCode() == 0) {
                    LoggerFactory.getLogger("ledgers").info("{} deleted {}", request.context().principal, topic.name());
                }
            }
            request.respond(response);
        });
    }
}
