package io.gregor.cluster;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.cluster.internal.call.CallReceiver;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.node.Configurations;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/** Takes the calls of other nodes on the listeners of one role. Immutable. */
@Component(configurationPid = Configurations.ROLE, configurationPolicy = ConfigurationPolicy.REQUIRE)
@ServesApi(api_key = Peers.API_KEY)
public final class CallHandler implements RequestHandler {
    private final CallReceiver receiver;
    private final Authorization authorization;

    /** Called by Declarative Services. */
    @Activate
    public CallHandler(@Reference NetworkPeers peers, @Reference(name = "authorization") Authorization authorization) {
        this.receiver = peers.receiver();
        this.authorization = authorization;
    }

    @Override
    public void handle(Request request) {
        receiver.receive(request, authorization);
    }
}
