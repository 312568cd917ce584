package io.gregor.transport.internal.listener;

import io.gregor.internal.transport.ListenerState;
import io.gregor.internal.transport.TransportView;
import io.gregor.shared.listener.Waiting;
import io.gregor.transport.internal.connection.Processor;
import io.gregor.transport.internal.connection.RoleProcessors;
import io.gregor.transport.internal.connection.TransportContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;

/** The listeners, processors and connections of a role as read-only snapshots. Shared: any thread. */
final class SocketServerView implements TransportView {
    private final TransportContext transport;
    private final Supplier<List<Listener>> listeners;
    private final Supplier<WaitingListeners> waiting;

    SocketServerView(
            TransportContext transport, Supplier<List<Listener>> listeners, Supplier<WaitingListeners> waiting) {
        this.transport = transport;
        this.listeners = listeners;
        this.waiting = waiting;
    }

    @Override
    public double networkIdleRatio() {
        return transport.metrics().idleRatio();
    }

    @Override
    public List<ListenerRow> listeners() {
        return Stream.concat(
                        listeners.get().stream()
                                .map(one -> row(
                                        one.endpoint(),
                                        one.shownState(),
                                        one.processors().count(),
                                        one.connectionCount())),
                        waiting.get().unbound(live()).stream()
                                .map(endpoint -> row(endpoint, ListenerState.WAITING, 0, 0)))
                .toList();
    }

    @Override
    public List<String> problems() {
        List<String> problems = new ArrayList<>(Waiting.problems(this));
        for (Listener listener : live()) {
            problems.addAll(LoginProblems.of(listener.setup()));
            if (listener.setup().settings().isRelayed()) {
                transport.relayed().problem(listener.name()).ifPresent(problems::add);
            }
        }
        return problems;
    }

    @Override
    public List<ProcessorRow> processors() {
        return all().sorted(Comparator.comparingInt(Processor::id))
                .map(SocketServerView::row)
                .toList();
    }

    @Override
    public List<ProcessorTotals> totals() {
        long nowNs = transport.time().nanoseconds();
        return all().sorted(Comparator.comparingInt(Processor::id))
                .map(processor -> processor.totals(nowNs))
                .toList();
    }

    @Override
    public List<ConnectionRow> connections() {
        long nowNs = transport.time().nanoseconds();
        return all().flatMap(processor -> processor.connections().all().stream())
                .map(connection -> RoleProcessors.row(connection, nowNs))
                .toList();
    }

    @Override
    public List<ConnectionRow> relayed() {
        return transport.relayed().rows(transport.time().nanoseconds());
    }

    private List<Listener> live() {
        return listeners.get().stream().filter(Listener::isLive).toList();
    }

    private Stream<Processor> all() {
        return listeners.get().stream()
                .flatMap(listener -> listener.processors().all());
    }

    private ListenerRow row(Endpoint endpoint, ListenerState state, int processors, int connections) {
        return new ListenerRow(
                endpoint.listener(),
                endpoint.securityProtocol().name,
                Objects.requireNonNullElse(endpoint.host(), ""),
                endpoint.port(),
                state,
                processors,
                connections,
                state == ListenerState.WAITING
                        ? waiting.get().causeOf(endpoint.listener()).orElse("it is being changed")
                        : "");
    }

    private static ProcessorRow row(Processor processor) {
        return new ProcessorRow(
                processor.id(),
                processor.listener(),
                processor.threadName(),
                processor.connectionCount(),
                processor.queuedResponses());
    }
}
