package io.gregor.console;

import io.gregor.console.internal.flow.Flow;
import io.gregor.console.internal.flow.History;
import io.gregor.console.internal.flow.Reading;
import io.gregor.internal.dispatch.DispatchView;
import io.gregor.internal.node.Role;
import io.gregor.internal.transport.TransportView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.utils.Time;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Keeps the history of each role. It has no thread and no timer: a reading is taken when a viewer asks, and by a
 * handler thread while the role is busy. Shared: any thread.
 */
@Component(service = FlowRecorder.class, immediate = true)
public final class FlowRecorder {
    private final Time time = Time.SYSTEM;
    private final Map<String, Recorded> roles = new ConcurrentHashMap<>();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Map.Entry<Map<String, Object>, TransportView>> transports = List.of();

    private record Recorded(DispatchView dispatch, History history) {}

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addDispatch(DispatchView dispatch, Map<String, Object> properties) {
        String role = String.valueOf(properties.get(Role.PROPERTY));
        History history = new History(read(role, dispatch));
        roles.put(role, new Recorded(dispatch, history));
        dispatch.whileBusy(() -> history.add(read(role, dispatch)));
    }

    void removeDispatch(DispatchView dispatch) {
        dispatch.whileBusy(null);
        roles.values().removeIf(recorded -> recorded.dispatch().equals(dispatch));
    }

    /** Takes a reading, and returns the flow with the points that end after a time; empty if the role does not run. */
    Optional<Flow> flow(String role, long afterMs) {
        return Optional.ofNullable(roles.get(role)).map(recorded -> {
            DispatchView dispatch = recorded.dispatch();
            Reading now = read(role, dispatch);
            recorded.history().add(now);
            return new Flow(
                    role,
                    now.timeMs(),
                    transport(role).map(TransportView::listeners).orElse(List.of()).stream()
                            .map(Flow.ListenerRow::of)
                            .toList(),
                    recorded.history().processors(),
                    dispatch.handlerThreads(),
                    dispatch.metricsSummary(),
                    recorded.history().after(afterMs));
        });
    }

    private Reading read(String role, DispatchView dispatch) {
        return new Reading(
                time.milliseconds(),
                time.nanoseconds(),
                dispatch.timeTotals(),
                transport(role).map(TransportView::totals).orElse(List.of()));
    }

    private Optional<TransportView> transport(String role) {
        for (Map.Entry<Map<String, Object>, TransportView> transport : transports) {
            if (role.equals(transport.getKey().get(Role.PROPERTY))) {
                return Optional.of(transport.getValue());
            }
        }
        return Optional.empty();
    }
}
