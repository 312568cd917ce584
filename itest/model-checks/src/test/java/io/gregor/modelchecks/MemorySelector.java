package io.gregor.modelchecks;

import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.util.Set;
import java.util.function.Consumer;

/** A selector that blocks where Lincheck sees it. No key is ever ready and no timeout expires, so a lost wake-up is a deadlock. Owned by the processor thread; any thread may call {@link #wakeup}. */
final class MemorySelector extends AbstractSelector {
    private final Signal wakeUp = new Signal();

    MemorySelector() {
        super(null);
    }

    @Override
    public int select(Consumer<SelectionKey> action, long timeoutMs) {
        removeCancelled();
        wakeUp.take();
        return 0;
    }

    @Override
    public int selectNow(Consumer<SelectionKey> action) {
        removeCancelled();
        wakeUp.clear();
        return 0;
    }

    @Override
    public Selector wakeup() {
        wakeUp.set();
        return this;
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int ops, Object attachment) {
        return new MemoryKey(channel).interestOps(ops);
    }

    @Override
    protected void implCloseSelector() {}

    private void removeCancelled() {
        cancelledKeys().forEach(key -> deregister((MemoryKey) key));
        cancelledKeys().clear();
    }

    @Override
    public Set<SelectionKey> keys() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        throw new UnsupportedOperationException();
    }

    @Override
    public int selectNow() {
        throw new UnsupportedOperationException();
    }

    @Override
    public int select(long timeoutMs) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int select() {
        throw new UnsupportedOperationException();
    }

    private final class MemoryKey extends AbstractSelectionKey {
        private final SelectableChannel channel;
        private int ops;

        MemoryKey(SelectableChannel channel) {
            this.channel = channel;
        }

        @Override
        public SelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return MemorySelector.this;
        }

        @Override
        public int interestOps() {
            return ops;
        }

        @Override
        public SelectionKey interestOps(int next) {
            ops = next;
            return this;
        }

        @Override
        public int readyOps() {
            return 0;
        }
    }
}
