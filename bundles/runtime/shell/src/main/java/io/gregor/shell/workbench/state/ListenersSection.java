package io.gregor.shell.workbench.state;

import static io.gregor.shared.keys.ListenerLayoutKeys.ADDRESS;
import static io.gregor.shared.keys.ListenerLayoutKeys.ADVERTISED;
import static io.gregor.shared.keys.ListenerLayoutKeys.PROTOCOL;
import static io.gregor.shared.keys.ListenerLayoutKeys.REMOVED;

import io.gregor.api.shell.StateStep;
import io.gregor.api.shell.StateValue;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.keys.ListenerOption;
import io.gregor.shared.listener.ClusterListener;
import io.gregor.shared.listener.ListenerEntry;
import io.gregor.shared.weakening.Weakening;
import io.gregor.shell.internal.config.ListenerKeys;
import io.gregor.shell.internal.output.Address;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.network.ListenerName;

/** The listeners of the cluster. Immutable. */
record ListenersSection(NodeKeys keys, Survey survey) implements Section {
    private static final String SETTINGS = "settings";
    private static final List<String> PARTS = List.of(ADDRESS, ADVERTISED, PROTOCOL);

    @Override
    public String name() {
        return "listeners";
    }

    @Override
    public Optional<AclOperation> right() {
        return Optional.of(AclOperation.DESCRIBE_CONFIGS);
    }

    private List<String> names() {
        // The controllers' listener changes only in steps, and the nodes' files should have its settings.
        return ClusterListener.names(keys.current().ofCluster().keySet()).stream()
                .filter(name -> !keys.current().layout().lists().controllers().contains(name))
                .toList();
    }

    private ClusterListener stored(String name) {
        return ClusterListener.of(name, keys.current().ofCluster());
    }

    /** Returns its settings as the commands spell them: a plugin's key has the listener's prefix, and Kafka's have none. */
    private Values settings(ClusterListener listener) {
        Map<String, String> settings = new TreeMap<>();
        listener.parts().forEach((part, value) -> {
            if (!PARTS.contains(part)) {
                settings.put(ListenerOption.isDefined(part) ? part : prefix(listener) + part, value);
            }
        });
        return keys.values(settings, key -> storedKey(listener, key));
    }

    private static String prefix(ClusterListener listener) {
        return new ListenerName(listener.name()).configPrefix();
    }

    private static String storedKey(ClusterListener listener, String key) {
        return ListenerLayoutKeys.ofCluster(
                listener.name(),
                key.startsWith(prefix(listener))
                        ? key.substring(prefix(listener).length())
                        : key);
    }

    @Override
    public Object export(Consumer<String> notes) {
        Map<String, Object> all = new TreeMap<>();
        for (String name : names()) {
            Map<String, Object> one = new TreeMap<>(stored(name).parts());
            one.keySet().retainAll(PARTS);
            if (!settings(stored(name)).stored().isEmpty()) {
                one.put(SETTINGS, settings(stored(name)).export());
            }
            all.put(name, one);
        }
        return all;
    }

    @Override
    public void compare(FileValue typed, Plan plan) {
        survey.waitingListeners().forEach(plan::note);
        Map<String, FileValue> wanted = new LinkedHashMap<>();
        typed.children().forEach((name, value) -> {
            if (!name.matches("[\\w-]+")) {
                throw value.wrong("it must be a name of letters, digits, _ and -, such as EXTERNAL");
            }
            FileValue earlier = wanted.put(
                    name.toUpperCase(Locale.ROOT), value.only(List.of(ADDRESS, ADVERTISED, PROTOCOL, SETTINGS)));
            if (earlier != null) {
                throw value.repeats(earlier);
            }
        });
        List<String> ports = wanted.values().stream()
                .flatMap(one -> one.get(ADDRESS).stream())
                .map(address -> ListenerEntry.port(address.text()))
                .toList();
        Set<String> closing = wanted.entrySet().stream()
                .filter(one -> isClosed(one.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(HashSet::new));
        for (String name : names()) {
            if (plan.prunes() && !wanted.containsKey(name)) {
                closing.add(name);
                boolean isInTheWay = stored(name)
                        .entry()
                        .filter(entry -> ports.contains(ListenerEntry.port(entry.address())))
                        .isPresent();
                prune(stored(name), isInTheWay ? Stage.LISTENERS : Stage.REMOVALS, typed, plan);
            }
        }
        // Those that exist come first, because one that moves may free the port of a new one.
        wanted.entrySet().stream()
                .sorted(Comparator.comparing(one -> stored(one.getKey()).entry().isEmpty()))
                .forEach(one -> compare(stored(one.getKey()), one.getValue(), closing, plan));
        if (plan.steps().stream().anyMatch(ListenersSection::mayOpen)) {
            plan.mayOpenListener();
        }
    }

    private static boolean mayOpen(Step step) {
        return (step.stage() == Stage.LISTENERS || step.stage() == Stage.REMOVALS)
                && step.command().command().matches("listener:(add|set)|config:unset")
                && !step.command().arguments().contains("--stepwise")
                && (step.stage() == Stage.LISTENERS
                        || step.command().arguments().stream().anyMatch(ListenerLayoutKeys::isOfCluster));
    }

    private static boolean isClosed(FileValue wanted) {
        return wanted.get(ADDRESS).map(StateValue::text).equals(Optional.of(REMOVED));
    }

    /** A listener that the brokers also have by themselves goes back to them, and is not closed. */
    private void prune(ClusterListener listener, Stage stage, FileValue origin, Plan plan) {
        if (listener.entry().isPresent() && !survey.isOwnListener(listener.name())) {
            String loss = stage == Stage.LISTENERS
                    ? "listener=" + listener.name()
                            + " closes first, and the one that takes its port may demand less, or fail to open"
                    : "";
            plan.closing().add(listener.name());
            plan.add(step(
                    stage == Stage.LISTENERS ? stage : Stage.CLOSINGS,
                    StateStep.of("listener:remove", listener.name()).losing(loss),
                    origin,
                    plan));
        } else if (survey.lacksBroker()) {
            plan.cannotApply(origin, "listener=" + listener.name() + " is pruned only while all brokers answer");
        } else {
            plan.add(step(stage, unsetting(listener, listener.parts().keySet()), origin, plan));
        }
    }

    private StateStep unsetting(ClusterListener listener, Collection<String> parts) {
        StateStep command = StateStep.of(
                "config:unset",
                parts.stream().map(part -> storedKey(listener, part)).sorted().toArray(String[]::new));
        return survey.isOwnListener(listener.name())
                ? command.losing(
                        "listener=" + listener.name() + " is then as open as each broker's own settings make it")
                : command;
    }

    private void compare(ClusterListener listener, FileValue wanted, Set<String> closing, Plan plan) {
        Optional<String> address = wanted.get(ADDRESS).map(StateValue::text);
        if (isClosed(wanted)) {
            close(listener, wanted.only(List.of(ADDRESS)), plan);
            return;
        }
        if (address.isEmpty() && listener.isDecided() && plan.prunes()) {
            List<String> parts =
                    PARTS.stream().filter(listener.parts()::containsKey).toList();
            plan.add(step(Stage.REMOVALS, unsetting(listener, parts), wanted, plan));
        }
        Values.Difference difference = settings(listener).compare(spelled(listener, wanted.child(SETTINGS)), plan);
        boolean isNew = address.isPresent() && listener.entry().isEmpty();
        boolean needsEarlier = NodeKeys.waitForPlugin(difference.set().keySet(), plan)
                || plan.steps().stream().anyMatch(ListenersSection::setsSecurity);
        boolean needsPort = plan.steps().stream().anyMatch(ListenersSection::freesPort);
        Predicate<String> isPlain = Predicate.not(Values::isThreadCount);
        // A dry run on any free port checks its key stores before another listener closes to give it its port.
        Optional<StateStep> trial = Optional.of(
                        adding(listener, wanted, "127.0.0.1:0", difference.pairs(isPlain), closing))
                .filter(command -> isNew && needsPort && !needsEarlier && !survey.isOwnListener(listener.name()));
        (isNew
                        ? Optional.of(adding(listener, wanted, address.get(), difference.pairs(isPlain), closing))
                        : changing(listener, wanted, difference, plan))
                .ifPresent(command -> plan.add(step(Stage.LISTENERS, command, wanted, plan)
                        .hiding(difference.secrets())
                        .tentativeIf(needsEarlier || needsPort)
                        .tried(trial)));
        difference
                .setting(Values::isThreadCount, "listener:set", listener.name())
                .ifPresent(command -> plan.add(step(Stage.LISTENERS, command.with("--stepwise", true), wanted, plan)
                        .onNewSubjectIf(isNew)));
        for (boolean isStepwise : List.of(false, true)) {
            difference
                    .unsetting(key -> Values.isThreadCount(key) == isStepwise, "config:unset")
                    .map(command -> StateStep.of(
                                    command.command(),
                                    command.arguments().stream()
                                            .map(key -> storedKey(listener, key))
                                            .toArray(String[]::new))
                            .with("--stepwise", isStepwise)
                            .losing(command.loss()))
                    .ifPresent(command -> plan.add(
                            step(Stage.REMOVALS, command, wanted, plan).tentativeIf(plan.has(Stage.LISTENERS))));
        }
    }

    private static boolean freesPort(Step step) {
        return step.stage() == Stage.LISTENERS
                && (step.command().command().matches("listener:remove|config:unset")
                        || step.command().arguments().stream().anyMatch(word -> word.startsWith(ADDRESS + "=")));
    }

    /** Whether a step sets a default that a listener's security may need. */
    private static boolean setsSecurity(Step step) {
        return step.stage() == Stage.SETTINGS
                && step.command().arguments().stream().anyMatch(word -> word.matches("(?s)(ssl|sasl)\\..*"));
    }

    private static Map<String, FileValue> spelled(ClusterListener listener, FileValue settings) {
        Map<String, FileValue> all = new LinkedHashMap<>();
        settings.children().forEach((typed, value) -> {
            boolean isInFull = typed.startsWith(prefix(listener));
            String bare = isInFull ? typed.substring(prefix(listener).length()) : typed;
            if (!ListenerOption.isDefined(bare) && (!isInFull || ListenerKeys.isMisplaced(bare))) {
                throw value.unknown(List.copyOf(ListenerOption.settings()));
            }
            FileValue earlier = all.put(ListenerOption.isDefined(bare) ? bare : typed, value);
            if (earlier != null) {
                throw value.repeats(earlier);
            }
        });
        return all;
    }

    private void close(ClusterListener listener, FileValue wanted, Plan plan) {
        if (listener.entry().isPresent()) {
            plan.closing().add(listener.name());
            plan.add(step(Stage.CLOSINGS, StateStep.of("listener:remove", listener.name()), wanted, plan));
        } else if (!listener.isDecided()) {
            StateStep command = StateStep.of("config:set", storedKey(listener, ADDRESS) + "=" + REMOVED);
            plan.closing().add(listener.name());
            plan.add(step(Stage.CLOSINGS, command, wanted, plan));
        }
    }

    private StateStep adding(
            ClusterListener listener, FileValue wanted, String address, List<String> settings, Set<String> closing) {
        Set<String> replaced = new HashSet<>(closing);
        replaced.add(listener.name());
        String weakening = wanted.get(PROTOCOL)
                .flatMap(protocol -> survey.weakening(replaced, ListenerEntry.port(address), protocol.text()))
                .orElse("");
        boolean isOnTrial = !wanted.get(ADDRESS).map(StateValue::text).equals(Optional.of(address));
        return StateStep.of("listener:add", listener.name(), address)
                .with(
                        "--protocol",
                        wanted.get(PROTOCOL).map(StateValue::text).stream().toList())
                .with(
                        "--advertised",
                        wanted.get(ADVERTISED).filter(typed -> !isOnTrial).map(StateValue::text).stream()
                                .toList())
                .with("--set", settings)
                .losing(
                        listener.isDecided()
                                ? "listener=" + listener.name() + " was closed for good, and opens again"
                                : weakening);
    }

    private static Optional<StateStep> changing(
            ClusterListener listener, FileValue wanted, Values.Difference difference, Plan plan) {
        Map<String, String> next = new TreeMap<>();
        PARTS.forEach(part -> wanted.get(part).ifPresent(value -> next.put(part, normal(part, value))));
        if (plan.prunes() && next.containsKey(ADDRESS)) {
            next.putIfAbsent(ADVERTISED, next.get(ADDRESS));
        }
        Map<String, String> now = new HashMap<>(listener.parts());
        if (Objects.equals(now.get(ADDRESS), next.getOrDefault(ADDRESS, now.get(ADDRESS)))) {
            now.putIfAbsent(ADVERTISED, now.get(ADDRESS));
        } else {
            now.remove(ADVERTISED); // it would move with the address, unless the command names it
        }
        next.entrySet().removeIf(part -> part.getValue().equals(now.get(part.getKey())));
        String before = now.getOrDefault(PROTOCOL, "");
        Optional<String> weakening = Weakening.ofProtocol(listener.name(), before, next.getOrDefault(PROTOCOL, before));
        Values.Difference all =
                new Values.Difference(difference.from(), new TreeMap<>(difference.set()), difference.unset(), Set.of());
        all.set().putAll(next);
        return all.setting(Predicate.not(Values::isThreadCount), "listener:set", listener.name())
                .map(command -> weakening.map(command::losing).orElse(command));
    }

    /** Returns a part as the command would store it. */
    private static String normal(String part, StateValue value) {
        String typed = value.text();
        if (part.equals(PROTOCOL)) {
            return typed.toUpperCase(Locale.ROOT);
        }
        try {
            return typed.contains("{") ? typed : Address.of(part, typed).toString();
        } catch (IllegalArgumentException malformed) {
            throw value.wrong(String.valueOf(malformed.getMessage()));
        }
    }

    private static Step step(Stage stage, StateStep command, FileValue origin, Plan plan) {
        return new Step(stage, plan.passing(command.with("--cluster", true), "--skip"), origin);
    }
}
