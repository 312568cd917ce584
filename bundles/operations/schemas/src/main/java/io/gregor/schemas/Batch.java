package io.gregor.schemas;

import static java.util.Objects.requireNonNull;

import io.gregor.api.records.FilteredRecord;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.api.schemas.TypedBatch;
import io.gregor.api.schemas.UndecidedException;
import io.gregor.schemas.format.Budget;
import io.gregor.schemas.format.Envelope;
import io.gregor.schemas.format.Replacer;
import io.gregor.schemas.registry.Registered;
import io.gregor.schemas.registry.SchemaId;
import io.gregor.schemas.registry.WatchedFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Fetches what some records need, and holds what they share. Handed from thread to thread with the request. */
final class Batch implements TypedBatch {
    /** Below {@link #WAIT}. */
    private static final long LIMIT_S = 15;

    static final List<Part> SIDES = List.of(Part.KEY, Part.VALUE);

    final BatchSchemas schemas;
    final @Nullable KafkaPrincipal principal;
    final Budget budget = new Budget();
    final Envelope.Finder envelopes = new Envelope.Finder();

    private final CompletableFuture<Plan> plan;
    private final CompletableFuture<Void> ready;
    private @Nullable Plan compiled;
    private @Nullable Replacer replacer;

    /** A reading on one topic. Immutable. */
    record Plan(CompiledReading reading, Schemas.Decoders decoders) {
        static Plan of(CompiledReading reading, String topic, Schemas.Decoders ofTopic) {
            Function<Part, Decoder> decoder =
                    part -> Objects.requireNonNullElse(reading.side(part).decoder(), ofTopic.of(part))
                            .on(topic);
            return new Plan(reading, new Schemas.Decoders(decoder.apply(Part.KEY), decoder.apply(Part.VALUE)));
        }

        Decoder decoder(Part part) {
            return decoders.of(part);
        }

        boolean needsIds(Part part) {
            return reading.side(part).isUsed() && decoder(part).hasIds();
        }
    }

    /** An id as a record has it, with what follows it: for Protobuf, the indexes of the message. */
    private record Claim(Part part, ByteBuffer bytes) {
        private static final int LONGEST = 24;
    }

    Batch(
            CompletableFuture<Plan> plan,
            BatchSchemas schemas,
            @Nullable KafkaPrincipal principal,
            Iterable<? extends FilteredRecord> records) {
        this.plan = plan;
        this.schemas = schemas;
        this.principal = principal;
        Plan known = plan.isDone() && !plan.isCompletedExceptionally() ? plan.join() : null;
        List<Claim> claims = new ArrayList<>();
        for (Part part : SIDES) {
            if (known == null || known.needsIds(part)) {
                scan(Schemas.Decoders.DETECTED.of(part), records, claims);
            }
        }
        CompletableFuture<Void> fetched =
                plan.thenCompose(one -> fetch(one, claims)).exceptionally(toldByEachRecord -> null);
        ready = fetched.isDone() ? fetched : fetched.completeOnTimeout(null, LIMIT_S, TimeUnit.SECONDS);
    }

    /** Copies the first record's claim for each id and message, because the records may be gone when the plan is ready. */
    private static void scan(Decoder any, Iterable<? extends FilteredRecord> records, List<Claim> claims) {
        Set<Map.Entry<SchemaId, Byte>> seen = new HashSet<>();
        for (FilteredRecord record : records) {
            ByteBuffer bytes = any.bytes(record);
            ByteBuffer claim = bytes == null ? null : any.claim(bytes, record);
            int start = claim == null ? 0 : claim.position();
            SchemaId id = claim == null ? null : any.id(claim);
            if (claim != null && id != null && seen.add(Map.entry(id, messageIndex(claim)))) {
                claim.position(start);
                claims.add(new Claim(
                        any.part(), ByteBuffer.wrap(Utils.toArray(claim, Math.min(claim.remaining(), Claim.LONGEST)))));
            }
        }
    }

    /** Protobuf names another message at the top of its file by one index after the id. In other formats, the result means nothing. */
    private static byte messageIndex(ByteBuffer afterId) {
        return afterId.remaining() > 1 && afterId.get(afterId.position()) == 2
                ? afterId.get(afterId.position() + 1)
                : 0;
    }

    private CompletableFuture<Void> fetch(Plan known, List<Claim> claims) {
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (Claim claim : claims) {
            Decoder decoder = known.decoder(claim.part());
            if (!known.needsIds(claim.part()) || !(schemas.hasRegistry() || decoder.isRequired())) {
                continue;
            }
            SchemaId id = requireNonNull(decoder.id(claim.bytes()));
            CompletableFuture<Optional<Registered>> schema = schemas.ask(id);
            WatchedFields watched = known.reading().side(claim.part()).watched();
            if (schema != null) {
                all.add(
                        watched.isEmpty()
                                ? schema
                                : schema.thenCompose(found -> schemas.askHistory(
                                        id,
                                        found.orElseThrow().schema().select(claim.bytes()),
                                        claim.part(),
                                        watched)));
            }
        }
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public CompletionStage<Void> ready() {
        return ready;
    }

    /** Throws an {@link UndecidedException} until the reading is compiled. */
    Plan plan() {
        if (compiled == null) {
            compiled = BatchSchemas.now(plan, "the compiled rule");
        }
        return compiled;
    }

    Replacer replacer() {
        if (replacer == null) {
            replacer = new Replacer(plan().reading().mask().replacement());
        }
        return replacer;
    }

    @Override
    public BatchRecord typed(FilteredRecord record) {
        return typed(record, -1);
    }

    @Override
    public BatchRecord typed(FilteredRecord record, long writtenAfterMs) {
        return new BatchRecord(this, record, writtenAfterMs);
    }
}
