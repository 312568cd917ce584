package io.gregor.shell.internal.listener;

import io.gregor.shared.listener.ListenerEntry;
import io.gregor.shared.network.RelayRules;
import io.gregor.shell.internal.output.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Checks what no broker can see alone, while all hold their preparations. Immutable.
 *
 * @param plans by broker
 */
record PlannedAddresses(SortedMap<Integer, ListenerCall.Planned> plans) {

    private static final int CONNECT_MS = 3_000;

    /** Throws an {@link IllegalArgumentException} if brokers would share an address, or could no longer reach each other. */
    void check() {
        Map<String, Integer> advertisers = new HashMap<>();
        plans.forEach((broker, plan) -> plan.advertised().forEach((name, address) -> {
            boolean isRelayed = plan.relayed() != null && plan.relayed().contains(name);
            String seen = isRelayed ? RelayRules.serverName(ListenerEntry.host(address)) : address;
            Integer other = advertisers.put(name + " " + seen, broker);
            if (other != null && isRelayed) {
                throw Replies.refusal(RelayRules.sameName(other + "," + broker, name, seen));
            }
            if (other != null) {
                throw Replies.refusal("broker=" + other + "," + broker + " would both advertise listener=" + name
                        + " as " + address + ": tell them apart with {host}, {node} or a sum such as {9090+node}");
            }
        }));
        plans.forEach((broker, plan) ->
                Optional.ofNullable(plan.interBroker()).ifPresent(address -> connect(broker, address)));
    }

    private static void connect(int broker, String address) {
        Address parts = Address.of("advertised", address);
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(parts.host(), parts.port()), CONNECT_MS);
        } catch (IOException unreachable) {
            throw Replies.refusal("broker=" + broker + " would advertise its inter-broker listener as " + address
                    + ", which this broker cannot reach: correct the address, or open the way to it first");
        }
    }
}
