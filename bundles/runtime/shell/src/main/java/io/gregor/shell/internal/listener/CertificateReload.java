package io.gregor.shell.internal.listener;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.Journal;
import io.gregor.internal.change.ListenerConfig;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.security.Certificates;
import io.gregor.internal.transport.ListenerState;
import io.gregor.internal.transport.TransportView;
import io.gregor.shared.listener.Waiting;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.LateServices;
import io.gregor.shell.internal.login.LockOutWarnings;
import io.gregor.shell.internal.output.Details;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Reloads the stores of a listener on this node, or on all brokers. Shared: any thread; its methods block. */
@Component(service = CertificateReload.class)
public final class CertificateReload {

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    public volatile List<Certificates> all = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LiveConfig live;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ListenerConfig config;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Journal journal;

    @Reference(target = "(role=broker)", cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable TransportView transport;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LockOutWarnings lockOuts;

    /** Reloads them on this node, and returns the output for the user. */
    public Details onNode(String listener, Caller caller) {
        refuseWaiting(listener, "");
        Certificates holder = holder(listener);
        String before = serials(listener);
        boolean isProvided = isProvided(listener);
        if (isProvided) {
            readAgain(listener, false);
        }
        String result = holder.reload(listener, isProvided ? null : caller.user());
        List<String> lockedOut = lockedOut(listener, false);
        if (isProvided) {
            record(listener, caller, before, serials(listener), Map.of(), lockedOut);
        } else if (!lockedOut.isEmpty()) {
            noteInLast(listener, lockedOut);
        }
        return output(
                List.of(result),
                Stream.concat(warnings(listener).stream(), LockOutWarnings.visible(lockedOut, caller).stream())
                        .toList());
    }

    /** Names all whom the listener locks out now, because the node may have loaded the files by itself before the command. */
    private List<String> lockedOut(String listener, boolean isOfCluster) {
        return Optional.ofNullable(lockOuts)
                .map(known -> known.ofListener(listener, isOfCluster))
                .orElse(List.of());
    }

    /** Adds the warnings to the entry that the holder of the stores has just made. */
    private void noteInLast(String listener, List<String> lockedOut) {
        Stream.ofNullable(live)
                .flatMap(config -> config.settledJournal().join().stream())
                .filter(entry -> entry.after().containsKey(subject(listener)))
                .findFirst()
                .ifPresent(entry -> Optional.ofNullable(journal)
                        .ifPresent(open -> open.annotate(entry.number(), LockOutWarnings.notes(lockedOut))));
    }

    private static String subject(String listener) {
        return "certificates " + listener;
    }

    /** Reloads them on all brokers, once each has shown that it can read them. The output has a line for each. */
    public Details onBrokers(String listener, Caller caller, ListenerBrokers brokers) {
        SortedMap<Integer, String> before = brokers.ask(
                        new ListenerCall(ListenerCall.Step.CHECK_STORES, listener), String.class)
                .ofAll();
        Replies<ListenerCall.Reloaded> after =
                brokers.ask(new ListenerCall(ListenerCall.Step.RELOAD_STORES, listener), ListenerCall.Reloaded.class);
        Map<Integer, String> serials = new TreeMap<>();
        List<String> warnings = new ArrayList<>();
        after.values().forEach((id, reloaded) -> {
            serials.put(id, reloaded.serials());
            reloaded.warnings().forEach(line -> warnings.add("broker=" + id + ": " + line));
        });
        List<String> lockedOut = lockedOut(listener, true);
        warnings.addAll(LockOutWarnings.visible(lockedOut, caller));
        record(listener, caller, Replies.byBroker(before), Replies.byBroker(serials), after.failures(), lockedOut);
        if (!after.failures().isEmpty()) {
            throw new IllegalArgumentException("only brokers=" + after.values().keySet() + " have reloaded listener="
                    + listener + ", run the command again: " + Replies.byBroker(after.failures()));
        }
        List<String> lines = serials.entrySet().stream()
                .map(one -> "broker=" + one.getKey() + " listener=" + listener + " new connections get "
                        + one.getValue() + (one.getValue().equals(before.get(one.getKey())) ? ", as before" : ""))
                .toList();
        return output(lines, warnings);
    }

    private static Details output(List<String> lines, List<String> warnings) {
        return warnings.isEmpty()
                ? Details.message(lines)
                : Details.message(lines).withWarnings(warnings);
    }

    /** Warns if a certificate that the listener presents is not valid now. */
    private List<String> warnings(String listener) {
        long nowMs = System.currentTimeMillis();
        return holder(listener).rows().stream()
                .filter(row -> row.listener().equals(listener) && row.store().equals("key store"))
                .filter(row -> nowMs < row.notBeforeMs() || nowMs > row.notAfterMs())
                .limit(1)
                .map(row -> "a certificate in the key store of listener=" + listener
                        + (nowMs > row.notAfterMs()
                                ? " has expired at " + Instant.ofEpochMilli(row.notAfterMs())
                                : " is not valid before " + Instant.ofEpochMilli(row.notBeforeMs()))
                        + ", and clients reject it")
                .toList();
    }

    /**
     * Reads the stores without using them, and returns the certificates in use.
     *
     * @param wayOut follows the cause if the listener waits
     */
    String check(String listener, String wayOut) {
        refuseWaiting(listener, wayOut);
        String present = serials(listener);
        readAgain(listener, true);
        return present;
    }

    /** Reloads them for a command of another node, which has the journal's line. Returns the certificates in use. */
    ListenerCall.Reloaded reloadUnrecorded(String listener) {
        if (isProvided(listener)) {
            readAgain(listener, false);
        } else {
            holder(listener).reload(listener, null);
        }
        return new ListenerCall.Reloaded(serials(listener), warnings(listener));
    }

    /** Refuses a listener that has no certificates because it waits. */
    private void refuseWaiting(String listener, String wayOut) {
        TransportView present = transport;
        if (present == null || all.stream().anyMatch(some -> holds(some, listener))) {
            return;
        }
        for (TransportView.ListenerRow row : present.listeners()) {
            if (row.name().equals(listener) && row.state() == ListenerState.WAITING) {
                throw new IllegalArgumentException(
                        Waiting.problem(listener, row.cause()) + "; it reads its stores when it opens" + wayOut);
            }
        }
    }

    private static boolean holds(Certificates some, String listener) {
        return some.rows().stream().anyMatch(row -> row.listener().equals(listener));
    }

    /** Whether a config provider gives one of the listener's TLS settings. */
    private boolean isProvided(String listener) {
        String own = new ListenerName(listener).configPrefix() + "ssl.";
        return Optional.ofNullable(live)
                .map(LiveConfig::current)
                .filter(now -> now.values().originals().keySet().stream()
                        .anyMatch(key -> now.isProvided(key) && (key.startsWith("ssl.") || key.startsWith(own))))
                .isPresent();
    }

    private void readAgain(String listener, boolean isDryRun) {
        ApiError error = LateServices.require(config, "certificates cannot be reloaded")
                .readStoresAgain(new ListenerName(listener), isDryRun)
                .join()
                .error();
        if (error.isFailure()) {
            throw new IllegalArgumentException("the previous certificates stay: " + error.messageWithFallback());
        }
    }

    private Certificates holder(String listener) {
        return all.stream()
                .filter(some -> holds(some, listener))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no listener=" + listener + " with certificates, certificate:list shows those that have some"));
    }

    /** Describes the listener's own certificates, without the rest of their chains. */
    private String serials(String listener) {
        return holder(listener).rows().stream()
                .filter(row -> row.listener().equals(listener)
                        && row.store().equals("key store")
                        && !row.alias().matches(".*\\[[1-9]\\d*]"))
                .map(row -> "serial=" + row.serial() + " until=" + Instant.ofEpochMilli(row.notAfterMs()))
                .collect(Collectors.joining(" "));
    }

    private void record(
            String listener,
            Caller caller,
            String before,
            String after,
            Map<Integer, String> failures,
            List<String> lockedOut) {
        String subject = subject(listener);
        Optional.ofNullable(journal)
                .ifPresent(present -> present.add(
                        caller.user(),
                        caller.source(),
                        Map.of(subject, before),
                        Map.of(subject, after),
                        failures.isEmpty() ? Journal.State.APPLIED : Journal.State.OTHER,
                        failures.isEmpty() ? "applied" : "failed: " + Replies.byBroker(failures),
                        EntryContext.merged(caller.notes("certificates"), LockOutWarnings.notes(lockedOut))));
    }
}
