package io.gregor.dispatch.internal.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gregor.modelchecks.ModelCheck;
import io.gregor.modelchecks.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.server.common.RequestLocal;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RequestChannelModelTest {
    private final ModelCheck check =
            new ModelCheck().atomic("ReentrantLock", "tryLock").uninterrupted("HandlerParker", "park");

    /** A channel with room for one request. */
    public abstract static class Race {
        final RequestChannel channel = new RequestChannel(1);

        /** The work that was run or abandoned. */
        final Queue<String> ended = new ConcurrentLinkedQueue<>();

        static HandlerParker parker() {
            return new HandlerParker(Thread.currentThread(), () -> 0);
        }

        @Operation
        public void handler() {
            HandlerParker parker = parker();
            for (Work work = channel.take(parker); work != null; work = channel.take(parker)) {
                work.run(null);
            }
        }

        final Work work(String name, boolean isBrief, Runnable body) {
            return new Work() {
                @Override
                public boolean isBrief() {
                    return isBrief;
                }

                @Override
                public void run(RequestLocal local) {
                    ended.add(name);
                    body.run();
                }

                @Override
                public void abandon() {
                    ended.add(name);
                }
            };
        }
    }

    @Test
    void fullChannelDeliversInOrderThoughWakeUpsAreDeferred() {
        check.run(Full.class, 500);
    }

    public static class Full extends Race {
        @Operation
        public void processor() {
            channel.putInTurn(work("a", true, () -> {}));
            channel.putInTurn(work("b", false, channel::close));
            channel.endTurn();
        }

        @Validate
        public void validate() {
            assertEquals(List.of("a", "b"), List.copyOf(ended));
        }
    }

    @Test
    void requestDoesNotWaitBehindABlockedHandler() {
        check.run(Blocked.class, 500);
    }

    public static class Blocked extends Race {
        private final Signal unblocked = new Signal();

        @Operation
        public void otherHandler() {
            handler();
        }

        @Operation
        public void processor() {
            channel.putCallback(work("blocks", false, () -> {
                unblocked.take();
                channel.close();
            }));
            channel.put(work("unblocks", false, unblocked::set));
        }

        @Validate
        public void validate() {
            assertEquals(List.of("blocks", "unblocks"), ended.stream().sorted().toList());
        }
    }

    @Test
    void closeReleasesAllThreadsAndEndsEachAcceptedRequestOnce() {
        check.run(Closing.class, 500);
    }

    public static class Closing extends Race {
        private final List<String> accepted = new ArrayList<>();

        @Operation
        public void processor() {
            for (String name : List.of("a", "b")) {
                if (channel.put(work(name, false, () -> {}))) {
                    accepted.add(name);
                }
            }
        }

        @Operation
        public void shutdown() {
            channel.close();
        }

        @Validate
        public void validate() {
            assertEquals(accepted, ended.stream().sorted().toList());
        }
    }
}
