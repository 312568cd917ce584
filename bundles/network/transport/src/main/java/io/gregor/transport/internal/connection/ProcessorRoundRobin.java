package io.gregor.transport.internal.connection;

import io.gregor.transport.internal.limits.AcceptedSocket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Assigns connections to the processors of a listener, round robin. Shared: any thread. The list is replaced
 * atomically, so a caller sees either the previous processors or the new ones.
 */
public final class ProcessorRoundRobin {
    private final AtomicInteger turn = new AtomicInteger();
    private volatile List<Processor> processors = List.of();

    /** A snapshot of the processors. */
    public List<Processor> all() {
        return processors;
    }

    public void replace(List<Processor> next) {
        processors = List.copyOf(next);
    }

    /** The next one in turn; there is at least one. */
    Processor next() {
        List<Processor> now = processors;
        return now.get(Math.floorMod(turn.getAndIncrement(), now.size()));
    }

    /**
     * Offers the socket to each processor in turn. If all are full, blocks on the last one; if that retires, tries the
     * next.
     */
    public void assign(AcceptedSocket accepted) throws InterruptedException {
        int tries = processors.size();
        boolean taken = false;
        while (!taken) {
            tries--;
            taken = next().offer(accepted, tries <= 0);
        }
    }
}
