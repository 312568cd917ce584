package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.api.cluster.Topics;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** A new API that appends its body to a topic, and responds with the offset. */
@Component
@ServesApi(api_key = 10_200, api_errors = true)
public final class NoteHandler implements RequestHandler {
    @Reference
    Topics topics;

    @Override
    public void handle(Request request) {
        byte[] note = Utils.toArray(request.bodyBytes());
        topics.append(request.context(), new ProducerRecord<>("notes", note)).whenComplete((stored, fault) -> {
            if (fault == null) {
                request.respondBytes(UTF_8.encode("offset=" + stored.offset()));
            } else {
                request.respondError(fault);
            }
        });
    }
}
