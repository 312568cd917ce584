package io.gregor.transport.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.transport.internal.proxy.Preamble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitingSocketsTest {
    @Test
    @SuppressWarnings("NullAway") // only the caller uses the listener
    void silentProxyIsRefusedAtTheLimitAndOneThatClosesIsNotLogged() throws IOException {
        List<String> reasons = new ArrayList<>();
        try (Selector selector = Selector.open();
                ServerSocketChannel server =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel proxy = SocketChannel.open(server.getLocalAddress());
                SocketChannel socket = server.accept()) {
            WaitingSockets waiting = new WaitingSockets(selector, (one, reason) -> reasons.add(reason));
            InetSocketAddress peer = (InetSocketAddress) proxy.getLocalAddress();
            for (int i = 0; i < WaitingSockets.MAX_WAITING; i++) {
                waiting.add(null, socket, new Preamble("LB", peer, true, null, false), 0);
            }
            waiting.closeDue(WaitingSockets.LIMIT_NS - 1, false);
            assertThat(reasons).isEmpty();
            waiting.add(null, socket, new Preamble("LB", peer, true, null, false), 1);
            assertThat(reasons).as("the oldest makes room").hasSize(1);
            waiting.closeDue(WaitingSockets.CROWDED_LIMIT_NS, true);
            assertThat(reasons).hasSize(WaitingSockets.MAX_WAITING).allMatch(reason -> reason.contains("is late"));

            proxy.shutdownOutput();
            selector.select(key -> waiting.read((WaitingSockets.Waiting) key.attachment()));
            assertThat(reasons).endsWith("");
        }
    }
}
