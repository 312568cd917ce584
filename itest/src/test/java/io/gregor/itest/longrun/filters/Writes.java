package io.gregor.itest.longrun.filters;

import static io.gregor.itest.longrun.filters.KeyFilters.CHANGE;
import static io.gregor.itest.longrun.filters.KeyFilters.HIDE;
import static io.gregor.itest.longrun.filters.KeyFilters.PASS;
import static io.gregor.itest.longrun.filters.KeyFilters.REFUSE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.longrun.Pace;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes with each producer of a library in turn, and knows what must be stored and read. Each mode has its own
 * partition. Owned by the test thread; a second thread writes.
 */
final class Writes implements AutoCloseable {
    private static final int RECORDS = 12;

    private final Library library;
    private final Client client;
    private final String topic;
    private final Random random = new Random(1);
    private final Pace pace = new Pace();
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<String> visible = new ConcurrentLinkedQueue<>();
    private final AtomicInteger rounds = new AtomicInteger();
    private final CompletableFuture<Void> running;
    private int sent;

    /** What all producers write in one round. */
    enum Round {
        MIXED(PASS, CHANGE, HIDE),
        ONE_REFUSED(PASS, CHANGE, HIDE),
        ABORTED(PASS, CHANGE, HIDE),
        UNTOUCHED(PASS),
        HIDDEN(HIDE);

        private final List<String> kinds;

        Round(String... kinds) {
            this.kinds = List.of(kinds);
        }
    }

    Writes(Library library, Client client, String topic) {
        this.library = library;
        this.client = client;
        this.topic = topic;
        running = Background.run(() -> {
            while (pace.awaitTurn(1)) {
                Stream.of(Round.values()).forEach(this::write);
            }
        });
    }

    private void write(Round round) {
        for (String codec : library.codecs()) {
            for (String mode : library.modes()) {
                boolean aborts = round == Round.ABORTED && mode.equals(Library.TRANSACTIONAL);
                write(new Client.Write(
                        mode, codec, topic, library.modes().indexOf(mode), aborts, keys(round, mode + "-" + codec)));
            }
        }
        rounds.incrementAndGet();
    }

    private List<String> keys(Round round, String producer) {
        int refused = round == Round.ONE_REFUSED ? random.nextInt(RECORDS) : -1;
        return IntStream.range(0, RECORDS)
                .mapToObj(index -> index == refused ? REFUSE : round.kinds.get(random.nextInt(round.kinds.size())))
                .map(kind -> producer + "-" + sent++ + "-" + kind)
                .toList();
    }

    private void write(Client.Write write) {
        Map<String, String> errors = client.write(write);
        write.keys().stream()
                .filter(key -> key.endsWith(REFUSE))
                .findAny()
                .ifPresentOrElse(
                        key -> assertThat(errors.get(key))
                                .as("%s: %s", write, errors)
                                .contains(library.refusal()),
                        () -> assertThat(errors).as("%s", write).isEmpty());
        List<String> stored =
                write.keys().stream().filter(key -> !errors.containsKey(key)).toList();
        acknowledged.addAll(stored);
        if (!write.aborts() && (errors.isEmpty() || !write.mode().equals(Library.TRANSACTIONAL))) {
            stored.stream().filter(key -> !key.endsWith(HIDE)).forEach(visible::add);
        }
    }

    /** Waits until every producer has written each kind of round again, and the consumer has caught up with that. */
    void awaitProgress() {
        int end = rounds.get() + Round.values().length;
        Waits.soon().alias("the producers go on").until(() -> {
            running.getNow(null);
            return rounds.get() >= end;
        });
        awaitRead();
    }

    void awaitRead() {
        Set<String> missing = new HashSet<>(visible);
        Waits.soon().untilAsserted(() -> {
            client.read().forEach(read -> missing.remove(read.key()));
            assertThat(missing).as("records that were not read").isEmpty();
        });
    }

    /** The keys that the log must have, also hidden and aborted ones. */
    List<String> acknowledged() {
        return List.copyOf(acknowledged);
    }

    /** The keys that a consumer must get, in the order in which they were sent. */
    List<String> visible() {
        return List.copyOf(visible);
    }

    /** Ends after the round of hidden records, so each partition has a hidden tail. */
    void finish() {
        pace.stop();
        Waits.get(running);
    }

    @Override
    public void close() {
        pace.stop();
    }
}
