package io.gregor.contracts.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.NullNode;
import io.gregor.contracts.format.Budget;
import io.gregor.contracts.format.CompiledSchema;
import io.gregor.contracts.format.Wanted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchemaCacheTest {
    private static final RegistryClient.Found FOUND =
            new RegistryClient.Found((bytes, wanted, budget) -> NullNode.instance, 1);

    private final List<CompletableFuture<Optional<RegistryClient.Found>>> asked = new ArrayList<>();
    private long nowMs;
    private final SchemaCache cache = new SchemaCache(
            id -> {
                asked.add(0, new CompletableFuture<>());
                return asked.get(0);
            },
            () -> nowMs);

    @Test
    void inventedIdsDelayNeitherAKnownIdNorAnotherSubject() {
        find("a", 0);
        asked.get(0).complete(Optional.of(FOUND));
        nowMs += 1_000_000;

        IntStream.range(1, 10_000).forEach(id -> find("a", id));

        assertThat(asked).hasSize(1 + SchemaCache.LOOK_UPS_PER_SUBJECT);
        assertThat(find("a", 0)).isCompletedWithValue(FOUND.schema());
        assertThat(find("b", 1)).isNotDone();
    }

    @Test
    void missIsAskedAgainAfterAWhile() {
        find("a", 7);
        asked.get(0).complete(Optional.empty());
        assertThatThrownBy(() -> find("a", 7).getNow(null).read(new byte[0], Wanted.ALL, new Budget()))
                .hasMessageContaining("schema 7 must be a version of a");

        nowMs += SchemaCache.MISS_MS + 1;

        assertThat(find("a", 7)).isNotDone();
    }

    private CompletableFuture<CompiledSchema> find(String subject, int id) {
        return cache.find(new SchemaId(subject, id, null));
    }
}
