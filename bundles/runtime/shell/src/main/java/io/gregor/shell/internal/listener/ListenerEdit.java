package io.gregor.shell.internal.listener;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ListenerEntry;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.shared.listener.ListenerLists;
import io.gregor.shell.internal.config.ConfigEdit;
import io.gregor.shell.internal.config.CurrentSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.raft.KRaftConfigs;
import org.jspecify.annotations.Nullable;

/**
 * Turns an operator's edit of one listener of this node into the values to store. It stores only that listener, so the
 * file keeps ruling the others. Starts from what is stored, even if that is not in effect. Owned by the thread that runs
 * the command.
 */
public final class ListenerEdit {

    private static final String CONTROLLERS = KRaftConfigs.CONTROLLER_LISTENER_NAMES_CONFIG;

    private final ListenerWords words;
    private final String name;
    private final ConfigEdit edit;

    /** The stored lists that refer to a config provider, with their present values. Only those can be edited. */
    private final Map<String, @Nullable String> resolved = new TreeMap<>();

    private final ListenerLayout layout;

    /**
     * Starts an empty edit.
     *
     * @throws IllegalArgumentException if no listener can have this name
     */
    public ListenerEdit(CurrentSettings current, String name) {
        this.words = new ListenerWords(current, name, Scope.NODE);
        this.name = words.name();
        this.edit = new ConfigEdit(current, Scope.NODE);
        ListenerLayoutKeys.LISTS.stream()
                .filter(key -> current.ofNode().getOrDefault(key, "").contains("${")
                        && current.now().isProvided(key))
                .forEach(
                        key -> resolved.put(key, ListenerLists.of(current.now()).text(key)));
        this.layout = current.layout().with(Scope.NODE, resolved);
    }

    /**
     * Adds the listener.
     *
     * @param address where it is bound
     * @param protocol may be missing if the name has one already
     * @param advertised the advertised address, if it differs from {@code address}
     * @param settings its own keys
     */
    public ConfigEdit add(
            String address, Optional<String> protocol, Optional<String> advertised, Map<String, String> settings) {
        refuseExisting();
        want(Optional.of(words.entry(address, protocol, advertised, isController())));
        return with(settings);
    }

    /** Adds the listener, and its name to {@code controller.listener.names}. Advertises it only on request. */
    public ConfigEdit addForControllers(
            String address, Optional<String> protocol, Optional<String> advertised, Map<String, String> settings) {
        refuseExisting();
        if (!isController()) {
            edit.want(CONTROLLERS, String.join(",", layout.lists().controllers()) + "," + name);
        }
        want(Optional.of(words.entry(address, protocol, advertised, true)));
        return with(settings);
    }

    /** Removes the listener and its own dynamic values. */
    public ConfigEdit remove() {
        existing();
        List<String> controllers = new ArrayList<>(layout.lists().controllers());
        if (controllers.remove(name) && !controllers.isEmpty()) {
            edit.want(CONTROLLERS, String.join(",", controllers));
        }
        want(Optional.empty());
        layout.own().keySet().stream()
                .filter(key -> key.startsWith(words.prefix()))
                .forEach(edit::delete);
        return edit;
    }

    /**
     * Changes the listener's settings.
     *
     * @param pairs addresses and the protocol, or its own keys
     */
    public ConfigEdit change(Map<String, String> pairs) {
        ListenerEntry next = words.changed(existing(), pairs);
        if (pairs.containsKey(ListenerLayoutKeys.PROTOCOL)
                && layout.lists().controllers().indexOf(name) == 0
                && !layout.lists().protocol(name).equals(Optional.of(next.protocol()))) {
            throw new IllegalArgumentException("listener=" + name
                    + " must have the same protocol on all nodes: add --cluster, and run it on a broker");
        }
        if (!next.equals(existing())) {
            want(Optional.of(next));
        }
        return with(ListenerWords.withoutWords(pairs));
    }

    private ConfigEdit with(Map<String, String> settings) {
        words.settings(settings).forEach(edit::want);
        return edit;
    }

    /** Stores the listener. What is then as the file has it goes back to the file. */
    private void want(Optional<ListenerEntry> entry) {
        if (layout.source(name) == ListenerLayout.Source.CLUSTER) {
            throw new IllegalArgumentException(
                    layout.lists().entry(name).isPresent()
                            ? "listener=" + name + " belongs to the cluster: add --cluster to change it on all brokers"
                            : "listener=" + name
                                    + " is closed by a cluster default: add --cluster, or run config:unset "
                                    + ListenerLayoutKeys.ofCluster(name, ListenerLayoutKeys.ADDRESS) + " --cluster");
        }
        boolean hasWholeLists = ListenerLayoutKeys.LISTS.stream().anyMatch(layout.own()::containsKey);
        if (hasWholeLists
                && layout.beneathCluster()
                        .with(name, entry)
                        .differing(layout.ofFile())
                        .isEmpty()) {
            ListenerLayoutKeys.LISTS.forEach(edit::delete);
        } else if (entry.equals(layout.beneathNode().entry(name))) {
            edit.delete(ListenerLayoutKeys.ofNode(name));
        } else {
            resolved.forEach((key, list) -> edit.set(key, String.valueOf(list)));
            edit.set(ListenerLayoutKeys.ofNode(name), ListenerEntry.text(entry));
        }
    }

    private boolean isController() {
        return layout.lists().controllers().contains(name);
    }

    private void refuseExisting() {
        layout.lists().entry(name).ifPresent(there -> {
            throw new IllegalArgumentException("listener=" + name + " is there already: " + name + "://"
                    + there.address() + ", listener:set " + name + " changes it");
        });
    }

    /** Returns the listener, even if it is left out because another one has its port. */
    private ListenerEntry existing() {
        return (layout.source(name) == ListenerLayout.Source.CLUSTER ? layout.lists() : layout.beneathCluster())
                .entry(name)
                .orElseThrow(() -> new IllegalArgumentException("listener=" + name + " is not there, there are "
                        + String.join(", ", layout.lists().names()) + ": listener:list shows them"));
    }
}
