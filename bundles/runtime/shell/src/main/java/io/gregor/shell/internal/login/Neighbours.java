package io.gregor.shell.internal.login;

import io.gregor.internal.login.KnownClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** What this node's logins, and those from a client's address on any node, tell about that client. Immutable. */
final class Neighbours {
    /** Nobody renews a certificate with a shorter life by hand. */
    private static final long AUTOMATIC_LIFE_MS = TimeUnit.DAYS.toMillis(1);

    private final Map<List<String>, Long> lastOfId = new HashMap<>();
    private final Map<List<String>, Long> lastInOfPrincipal = new HashMap<>();
    private final Set<String> renewing = new HashSet<>();

    Neighbours(List<KnownClient> all) {
        for (KnownClient one : all) {
            lastOfId.merge(withId(one), one.last().loginMs(), Math::max);
            lastInOfPrincipal.merge(
                    withPrincipal(one),
                    one.connections() > 0 ? Long.MAX_VALUE : one.last().loginMs(),
                    Math::max);
            if (one.lockOut() == null) {
                lastOfId.merge(anywhere(one), one.last().loginMs(), Math::max);
            }
            if (one.last().hasRenewed()) {
                renewing.add(one.client().principal());
            }
        }
    }

    /** When this node has last let in its client id from its address, under any principal, or the same application from anywhere. */
    long lastLoginMs(KnownClient client) {
        return Math.max(
                lastOfId.getOrDefault(withId(client), client.last().loginMs()),
                lastOfId.getOrDefault(anywhere(client), 0L));
    }

    /** Whether its principal is connected to that listener from its address, or has logged in there since this time. */
    boolean getsIn(KnownClient client, long sinceMs) {
        return lastInOfPrincipal.getOrDefault(withPrincipal(client), 0L) >= sinceMs;
    }

    /** Whether its certificate is renewed without an operator, as far as can be seen. */
    boolean renews(KnownClient client) {
        return renewing.contains(client.client().principal())
                || client.login()
                        .certificate()
                        .filter(chain -> chain.untilMs() - chain.fromMs() < AUTOMATIC_LIFE_MS)
                        .isPresent();
    }

    private static List<String> withId(KnownClient one) {
        return List.of(
                String.valueOf(one.node()),
                one.client().clientId(),
                one.client().address());
    }

    /** A new pod has another address. */
    private static List<String> anywhere(KnownClient one) {
        return List.of(
                String.valueOf(one.node()),
                one.client().clientId(),
                one.client().principal(),
                one.login().listener());
    }

    private static List<String> withPrincipal(KnownClient one) {
        return List.of(
                one.login().listener(), one.client().principal(), one.client().address());
    }
}
