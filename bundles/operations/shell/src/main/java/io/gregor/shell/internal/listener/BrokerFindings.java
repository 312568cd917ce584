package io.gregor.shell.internal.listener;

import io.gregor.internal.login.KnownClient;
import io.gregor.shared.keys.ListenerKey;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.keys.ListenerOption;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.output.Details;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the brokers have found when they prepared a change. Owned by the thread that runs the command. */
final class BrokerFindings {
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> losses = new LinkedHashSet<>();
    private final List<KnownClient> lockedOut = new ArrayList<>();
    private final Set<Integer> silent = new TreeSet<>();

    /** Whether a change of these keys can keep a client from getting in. */
    static boolean canLockOut(Collection<String> keys) {
        return keys.stream()
                .anyMatch(key -> ListenerLayoutKeys.contain(key)
                        || key.startsWith("ssl.")
                        || key.startsWith("sasl.")
                        || ListenerKey.of(ListenerLayoutKeys.expanded(key))
                                .filter(own ->
                                        ListenerOption.of(own.setting()).effect() == ListenerOption.Effect.SECURITY)
                                .isPresent());
    }

    void add(int broker, ListenerCall.Released released) {
        released.warnings().forEach(line -> warnings.add(Printable.of(line)));
        Objects.requireNonNullElse(released.losses(), List.<String>of())
                .forEach(line -> losses.add(Printable.of(line)));
        Optional.ofNullable(released.lockedOut()).ifPresentOrElse(lockedOut::addAll, () -> addSilent(broker));
    }

    /** Notes a broker that has not said whom it would lock out. */
    void addSilent(int broker) {
        silent.add(broker);
    }

    /** Adds the warnings that the output does not have yet. This broker has prepared the change twice. */
    Details withWarnings(Details result) {
        result.warnings().forEach(warnings::remove);
        losses.retainAll(warnings);
        return result.withWarnings(List.copyOf(warnings)).losing(List.copyOf(losses));
    }

    Details withLockOuts(Details result, Map<String, @Nullable String> values) {
        if (!silent.isEmpty() && canLockOut(values.keySet())) {
            result.withWarnings(
                    List.of(
                            "broker=" + silent.stream().map(String::valueOf).collect(Collectors.joining(","))
                                    + " cannot say whom the change locks out: it is away, cannot apply the change, or runs a release before 0.5"));
        }
        return result.lockingOut(lockedOut);
    }
}
