package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.api.cluster.ClusterState;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Gives a nickname to the first user who asks for it, on whichever broker. */
@Component
@ServesApi(api_key = 10_201, api_errors = true)
public final class Nicknames implements RequestHandler {
    @Reference
    ClusterState state;

    @Override
    public void handle(Request request) {
        String nickname = UTF_8.decode(request.bodyBytes()).toString();
        String user = request.context().principal().toString();
        state.compareAndSet("nicknames", nickname, null, user)
                .thenCompose(isFirst -> state.read("nicknames"))
                .whenComplete((owners, fault) -> {
                    if (fault == null) {
                        request.respondBytes(UTF_8.encode(user.equals(owners.get(nickname)) ? "yours" : "taken"));
                    } else {
                        request.respondError(fault);
                    }
                });
    }
}
