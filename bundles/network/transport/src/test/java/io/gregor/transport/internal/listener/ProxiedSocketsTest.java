package io.gregor.transport.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProxiedSocketsTest {
    @Test
    @SuppressWarnings("NullAway") // only the caller uses the listener
    void silentProxyIsRefusedAtTheLimitAndOneThatClosesIsNotLogged() throws IOException {
        List<String> reasons = new ArrayList<>();
        try (Selector selector = Selector.open();
                ServerSocketChannel server =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel proxy = SocketChannel.open(server.getLocalAddress());
                SocketChannel socket = server.accept()) {
            ProxiedSockets proxied = new ProxiedSockets(selector, (one, reason) -> reasons.add(reason));
            InetSocketAddress peer = (InetSocketAddress) proxy.getLocalAddress();
            for (int i = 0; i < ProxiedSockets.MAX_WAITING; i++) {
                proxied.add(null, socket, peer, 0);
            }
            proxied.closeDue(ProxiedSockets.LIMIT_NS - 1);
            assertThat(reasons).isEmpty();
            proxied.add(null, socket, peer, 1);
            assertThat(reasons).as("the oldest makes room").hasSize(1);
            proxied.closeDue(ProxiedSockets.LIMIT_NS);
            assertThat(reasons).hasSize(ProxiedSockets.MAX_WAITING).allMatch(reason -> reason.contains("is late"));

            proxy.shutdownOutput();
            selector.select(key -> proxied.read((ProxiedSockets.Waiting) key.attachment()));
            assertThat(reasons).endsWith("");
        }
    }
}
