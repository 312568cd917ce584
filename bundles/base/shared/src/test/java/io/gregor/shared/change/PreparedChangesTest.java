package io.gregor.shared.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.PreparedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PreparedChangesTest {
    private final List<String> calls = new ArrayList<>();

    @Test
    void aRefusalUndoesTheEarlierChangesInReverseOrder() {
        assertThatThrownBy(() -> prepareAll("a", "b", "refuses", "c")).hasMessage("refuses");

        assertThat(calls).containsExactly("undo b", "undo a");
    }

    @Test
    void aFailedCommitUndoesOnlyTheLaterChanges() {
        assertThatThrownBy(prepareAll("a", "fails", "b", "c")::commit).hasMessage("fails");

        assertThat(calls).containsExactly("commit a", "undo c", "undo b");
    }

    @Test
    void joinsTheReportsThatAreNotEmpty() {
        assertThat(prepareAll("a", "", "b").commit()).isCompletedWithValue("a b");
    }

    private PreparedChange prepareAll(String... parts) {
        return PreparedChanges.inOrder(PreparedChanges.prepareAll(List.of(parts), this::prepare));
    }

    private PreparedChange prepare(String part) {
        if (part.equals("refuses")) {
            throw new IllegalArgumentException(part);
        }
        return new PreparedChange() {
            @Override
            public CompletableFuture<String> commit() {
                if (part.equals("fails")) {
                    throw new IllegalStateException(part);
                }
                calls.add("commit " + part);
                return CompletableFuture.completedFuture(part);
            }

            @Override
            public void undo() {
                calls.add("undo " + part);
            }
        };
    }
}
