package io.gregor.shell.internal.login;

import io.gregor.internal.login.KnownClient;
import io.gregor.internal.status.Condition;
import io.gregor.internal.status.StatusSource;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Time;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Adds the clients of this node that would not get in again to the status. Shared: any thread. */
@Component
public final class LoginStatus implements StatusSource {
    /** Less than a source may take. A node that is silent for longer counts as knowing nothing newer. */
    private static final Duration LIMIT = Duration.ofMillis(900);

    private static final long NOTICE_AGE_MS = 60_000;

    private record Answer(long timeMs, List<KnownClient> clients) {}

    private final ClusterLogins logins;
    private volatile Answer last = new Answer(0, List.of());

    /** Called by Declarative Services. */
    @Activate
    public LoginStatus(@Reference ClusterLogins logins) {
        this.logins = logins;
    }

    @Override
    public List<Condition> conditions() {
        long nowMs = Time.SYSTEM.milliseconds();
        List<KnownClient> own = logins.own();
        List<KnownClient> notable =
                own.stream().filter(one -> LoginRules.isNotable(one, nowMs)).toList();
        List<Condition> lines = new LoginRules(new ClusterLogins.Known(own, List.of()), nowMs).conditions(notable);
        if (!lines.isEmpty()) {
            List<KnownClient> others = ofOtherNodes(notable, lines.stream().anyMatch(Condition::needsOperator), nowMs);
            lines = new LoginRules(
                            new ClusterLogins.Known(
                                    Stream.concat(own.stream(), others.stream()).toList(), List.of()),
                            nowMs)
                    .conditions(notable);
        }
        return lines.stream()
                .map(line -> line.withNodes(List.of(own.get(0).node())))
                .toList();
    }

    /** Other nodes may have seen a client get in since. A notice can last for days, so for that they are asked only once a minute. */
    private List<KnownClient> ofOtherNodes(List<KnownClient> notable, boolean isUrgent, long nowMs) {
        Answer known = last;
        if (isUrgent || Math.abs(nowMs - known.timeMs()) > NOTICE_AGE_MS) {
            int self = notable.get(0).node();
            known = new Answer(
                    nowMs,
                    logins.near(notable, LIMIT).clients().stream()
                            .filter(one -> one.node() != self)
                            .toList());
            last = known;
        }
        return known.clients();
    }
}
