package io.gregor.shell.internal.login;

import io.gregor.internal.login.KnownClient;
import io.gregor.internal.status.Condition;
import io.gregor.internal.status.StatusSource;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.utils.Time;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Adds the clients of this node that would not get in again to the status. Shared: any thread. */
@Component
public final class LoginStatus implements StatusSource {
    /** Less than a source may take. A node that is silent for longer counts as knowing nothing newer. */
    private static final Duration LIMIT = Duration.ofMillis(900);

    private final ClusterLogins logins;

    /** Called by Declarative Services. */
    @Activate
    public LoginStatus(@Reference ClusterLogins logins) {
        this.logins = logins;
    }

    @Override
    public List<Condition> conditions() {
        long nowMs = Time.SYSTEM.milliseconds();
        List<KnownClient> notable = logins.own().stream()
                .filter(one -> LoginRules.isNotable(one, nowMs))
                .toList();
        return new LoginRules(logins.near(notable, LIMIT), nowMs)
                .conditions(notable).stream()
                        .map(line -> line.withNodes(List.of(notable.get(0).node())))
                        .toList();
    }
}
