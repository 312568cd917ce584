package io.gregor.shell.internal.guard;

import io.gregor.internal.node.EngineThread;
import io.gregor.internal.plugin.Hangs;
import io.gregor.shared.text.Printable;
import io.gregor.shared.time.RunningTime;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/**
 * Asks the guards that plugins offer. A guard that cannot start, throws or hangs objects. It holds a service only during a
 * call, so a plugin can leave at any time. Shared: any thread.
 */
@Component(service = PluginGuards.class)
public final class PluginGuards {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final String WAY_OUT = "; see plugin:show, and replace or remove the plugin";

    private final BundleContext context;
    private final Duration limit;

    /** The calls that have outlasted the limit, by service id. Their guards get no further thread until they return. */
    private final Map<Object, Future<?>> overdue = new ConcurrentHashMap<>();

    /** Called by Declarative Services. */
    @Activate
    public PluginGuards(BundleContext context) {
        this(context, LIMIT);
    }

    PluginGuards(BundleContext context, Duration limit) {
        this.context = context;
        this.limit = limit;
    }

    /** The guards of this type that are registered now. */
    public <G> Collection<ServiceReference<G>> find(Class<G> type) {
        try {
            return context.getServiceReferences(type, null);
        } catch (InvalidSyntaxException withoutFilter) {
            throw new IllegalStateException(withoutFilter);
        }
    }

    /** Asks each guard on a thread of its own, and returns a line for each objection. */
    public <G> List<String> objections(Collection<ServiceReference<G>> guards, Function<G, Optional<String>> question) {
        overdue.values().removeIf(Future::isDone);
        return guards.stream()
                .flatMap(guard -> ask(guard, question).stream())
                .map(Printable::of)
                .distinct()
                .toList();
    }

    private <G> Optional<String> ask(ServiceReference<G> guard, Function<G, Optional<String>> question) {
        Bundle bundle = guard.getBundle();
        if (bundle == null) {
            return Optional.of("a plugin was replaced or removed before it could be asked; try again");
        }
        String plugin = String.valueOf(bundle.getSymbolicName());
        String subject = "the guard of plugin=" + plugin;
        Object id = guard.getProperty(Constants.SERVICE_ID);
        if (overdue.containsKey(id)) {
            return Optional.of(subject + " still hangs in an earlier call" + WAY_OUT);
        }
        FutureTask<Optional<String>> task = new FutureTask<>(() -> call(plugin, guard, question));
        EngineThread.daemon("gregor-plugin-" + plugin, task).start();
        try {
            return RunningTime.await(task, limit.toMillis());
        } catch (ExecutionException thrown) {
            return Optional.of(subject + " failed with " + thrown.getCause() + WAY_OUT);
        } catch (TimeoutException late) {
            overdue.put(id, task);
            return Optional.of(subject + " does not return: waitedMs=" + limit.toMillis() + WAY_OUT);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return Optional.of(subject + " has not returned, and the command is stopped");
        }
    }

    private <G> Optional<String> call(
            String plugin, ServiceReference<G> guard, Function<G, Optional<String>> question) {
        Hangs.Call call = Hangs.begin(plugin, "its guard", "the commands that ask it refuse");
        try {
            G service = Objects.requireNonNull(context.getService(guard), "it has not started");
            return Objects.requireNonNull(question.apply(service), "it has returned null");
        } finally {
            call.end();
            context.ungetService(guard);
        }
    }
}
