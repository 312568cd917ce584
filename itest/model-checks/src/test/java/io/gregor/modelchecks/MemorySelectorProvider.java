package io.gregor.modelchecks;

import java.net.ProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;

/** Makes {@code Selector.open} return a {@link MemorySelector} in this JVM. Owned by the test thread. */
public final class MemorySelectorProvider extends SelectorProvider {
    private MemorySelector last;

    public static Selector lastOpened() {
        return ((MemorySelectorProvider) provider()).last;
    }

    @Override
    public AbstractSelector openSelector() {
        last = new MemorySelector();
        return last;
    }

    @Override
    public SocketChannel openSocketChannel() {
        return new MemorySocket();
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() {
        throw new UnsupportedOperationException();
    }

    @Override
    public DatagramChannel openDatagramChannel() {
        throw new UnsupportedOperationException();
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Pipe openPipe() {
        throw new UnsupportedOperationException();
    }
}
