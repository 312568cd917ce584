package io.gregor.schemas.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.schemas.format.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchemaCacheTest {
    private static final Optional<Registered> FOUND = Optional.of(new Registered(PlainText.TEXT, 1, false));

    private final List<CompletableFuture<Optional<Registered>>> asked = new ArrayList<>();
    private long nowMs;
    private final SchemaCache cache = new SchemaCache(
            id -> {
                asked.add(0, new CompletableFuture<>());
                return asked.get(0);
            },
            () -> nowMs,
            Runnable::run);

    @Test
    void inventedIdsDelayNeitherAKnownIdNorAnotherSubject() {
        var unused = find("a", 0);
        asked.get(0).complete(FOUND);
        nowMs += 1_000_000;

        IntStream.range(1, 10_000).forEach(id -> find("a", id));

        assertThat(asked).hasSize(1 + SchemaCache.LOOK_UPS_PER_SUBJECT);
        assertThat(find("a", 0)).isCompletedWithValue(FOUND);
        assertThat(find("b", 1)).isNotDone();
    }

    @Test
    void newIdGetsTimeToReachAReplicaOfTheRegistry() {
        CompletableFuture<Optional<Registered>> result = find("a", 7);
        IntStream.range(0, SchemaCache.RETRIES).forEach(miss -> asked.get(0).complete(Optional.empty()));
        assertThat(result).isNotDone();

        asked.get(0).complete(FOUND);

        assertThat(result).isCompletedWithValue(FOUND);
    }

    @Test
    void missIsAskedAgainAfterAWhileButOnlyOnce() {
        var unused = find("a", 7);
        IntStream.rangeClosed(0, SchemaCache.RETRIES)
                .forEach(miss -> asked.get(0).complete(Optional.empty()));
        assertThat(find("a", 7)).isCompletedWithValue(Optional.empty());

        nowMs += SchemaCache.MISS_MS + 1;
        CompletableFuture<Optional<Registered>> again = find("a", 7);
        assertThat(again).isNotDone();
        asked.get(0).complete(Optional.empty());

        assertThat(again).isCompletedWithValue(Optional.empty());
    }

    private CompletableFuture<Optional<Registered>> find(String subject, int id) {
        return cache.find(new SchemaId(List.of(subject), true, id, null));
    }
}
