package io.gregor.shell.internal.listener;

import static io.gregor.shared.keys.ListenerLayoutKeys.ADDRESS;
import static io.gregor.shared.keys.ListenerLayoutKeys.ADVERTISED;
import static io.gregor.shared.keys.ListenerLayoutKeys.PROTOCOL;
import static io.gregor.shared.keys.ListenerLayoutKeys.REMOVED;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ClusterListener;
import io.gregor.shared.listener.ListenerEntry;
import io.gregor.shell.internal.config.ConfigEdit;
import io.gregor.shell.internal.config.CurrentSettings;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Turns an operator's edit of a listener on all brokers into cluster defaults. Owned by the thread that runs the command. */
public final class ClusterListenerEdit {

    private final ListenerWords words;
    private final String name;
    private final ClusterListener stored;
    private final Collection<BrokerReport> brokers;
    private final ConfigEdit edit;

    /**
     * Starts an empty edit.
     *
     * @param brokers what the running brokers have now
     * @throws IllegalArgumentException if no broker's listener can have this name
     */
    public ClusterListenerEdit(CurrentSettings current, String name, Collection<BrokerReport> brokers) {
        this.words = new ListenerWords(current, name, Scope.CLUSTER);
        this.name = words.name();
        this.stored = ClusterListener.of(this.name, current.ofCluster());
        this.brokers = brokers;
        this.edit = new ConfigEdit(current, Scope.CLUSTER);
        if (current.layout().lists().controllers().contains(this.name)) {
            throw new IllegalArgumentException("listener=" + this.name
                    + " is a controller listener: change it on each controller, without --cluster");
        }
    }

    /** Adds the listener, as {@link ListenerEdit#add} does. It takes over a broker's own listener that is the same. */
    public ConfigEdit add(
            String address, Optional<String> protocol, Optional<String> advertised, Map<String, String> settings) {
        stored.entry().ifPresent(there -> {
            throw new IllegalArgumentException("listener=" + name + " is there already: " + there + ", listener:set "
                    + name + " --cluster changes it");
        });
        if (!isOnAnyBroker()) {
            deleteAll(); // an undo out of order may have left settings behind
        }
        want(words.entry(address, protocol, advertised, false));
        words.settings(settings).forEach(edit::set);
        return edit;
    }

    /** Changes the listener. If the brokers have it from elsewhere, only its settings can change for all. */
    public ConfigEdit change(Map<String, String> pairs) {
        requireListener();
        Map<String, String> settings = ListenerWords.withoutWords(pairs);
        if (settings.size() < pairs.size()) {
            ListenerEntry old = stored.entry()
                    .orElseThrow(() -> new IllegalArgumentException("listener=" + name
                            + " has its own address on each broker: first give it to the cluster as it is, with listener:add "
                            + name + " '{host}:PORT' --cluster"));
            want(words.changed(old, pairs));
        }
        words.settings(settings).forEach(edit::set);
        return edit;
    }

    /**
     * Removes the listener and its settings. The removal stays stored if a broker would otherwise keep a listener of this
     * name, from its file or its own shell.
     *
     * @param isBrokerSkipped whether there is a broker of which that is not known
     */
    public ConfigEdit remove(boolean isBrokerSkipped) {
        requireListener();
        deleteAll();
        if (isBrokerSkipped
                || brokers.stream().anyMatch(broker -> broker.ownListeners().contains(name))) {
            edit.set(ListenerLayoutKeys.ofCluster(name, ADDRESS), REMOVED);
        }
        return edit;
    }

    private void want(ListenerEntry entry) {
        want(ADDRESS, entry.address());
        want(PROTOCOL, entry.protocol());
        if (entry.advertised().equals(entry.address())) {
            edit.delete(ListenerLayoutKeys.ofCluster(name, ADVERTISED));
        } else {
            want(ADVERTISED, entry.advertised());
        }
    }

    private void want(String part, String value) {
        if (stored.entry().isEmpty() || !value.equals(stored.parts().get(part))) {
            edit.set(ListenerLayoutKeys.ofCluster(name, part), value);
        }
    }

    private void deleteAll() {
        stored.parts().keySet().forEach(part -> edit.delete(ListenerLayoutKeys.ofCluster(name, part)));
    }

    private void requireListener() {
        if (stored.entry().isEmpty() && !isOnAnyBroker()) {
            throw new IllegalArgumentException(
                    "listener=" + name + " is on no broker: listener:list --cluster shows the listeners");
        }
    }

    private boolean isOnAnyBroker() {
        return brokers.stream().anyMatch(broker -> broker.listener(name).isPresent());
    }
}
