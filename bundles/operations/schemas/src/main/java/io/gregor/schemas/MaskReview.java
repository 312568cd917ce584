package io.gregor.schemas;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.NullNode;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.schemas.BadRecordException;
import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.api.schemas.Mask;
import io.gregor.api.schemas.UndecidedException;
import io.gregor.schemas.format.Budget;
import io.gregor.schemas.format.PathTree;
import io.gregor.schemas.format.PlainJson;
import io.gregor.schemas.format.Shape;
import io.gregor.schemas.format.Shapes;
import io.gregor.schemas.format.Violation;
import io.gregor.schemas.format.Wanted;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Tries a mask on some records, and looks for what it leaves visible or breaks. Owned by the calling thread. */
final class MaskReview {
    /** A shorter value occurs elsewhere by chance. */
    private static final int SHORTEST_SECRET = 6;

    /** The two states of a row in a change event of Debezium. */
    private static final List<String> STATES = List.of("before", "after");

    private final Batch batch;
    private final Mask mask;
    private final List<FilteredRecord> samples;
    private final Function<Part, Set<Shape>> shapes;
    private final Set<String> warnings = new LinkedHashSet<>();

    MaskReview(Batch batch, List<FilteredRecord> samples, Function<Part, Set<Shape>> shapes) {
        this.batch = batch;
        this.mask = batch.plan().reading().mask();
        this.samples = samples;
        this.shapes = shapes;
    }

    Set<String> run() {
        mask.paths().stream().filter(path -> path.part() != Part.HEADERS).forEach(this::review);
        for (FilteredRecord sample : samples) {
            try {
                review(sample);
            } catch (Violation | BadRecordException | UndecidedException unreadable) {
                // The trial counts this record.
            }
        }
        return warnings;
    }

    private void review(FieldPath path) {
        Set<Shape> known = shapes.apply(path.part());
        if (mask.replacement() instanceof Mask.Null
                && known.stream()
                        .map(shape -> Shapes.at(shape, path.names()))
                        .anyMatch(branches -> !branches.isEmpty()
                                && branches.stream().noneMatch(one -> one.accepts(NullNode.instance)))) {
            warnings.add("field=" + path + " must not be null by its schema, so it gets *** or zero instead");
        }
        if (!mask.renames().expectedSinceMs().containsKey(path) && isAwaited(path)) {
            warnings.add("no recent record has field=" + path
                    + "; set the rule again once they do, so that it notices if the field is renamed");
        }
        int state = path.names().isEmpty() ? -1 : STATES.indexOf(path.names().get(0));
        if (state >= 0) {
            List<String> twin = new ArrayList<>(path.names());
            twin.set(0, STATES.get(1 - state));
            PathTree masked = batch.plan().reading().side(path.part()).masked().child(String.join(".", twin));
            if ((masked == null || !masked.isMasked())
                    && known.stream().anyMatch(shape -> Shapes.declares(shape, twin.subList(0, 1)))) {
                twin.set(0, FieldPath.ANY);
                warnings.add("field=" + path + " stays visible under " + STATES.get(1 - state) + "; mask "
                        + new FieldPath(path.part(), twin));
            }
        }
    }

    /** Whether the samples carry schemas without a history, and none of them has the field yet. */
    private boolean isAwaited(FieldPath path) {
        List<Shape> inline = new ArrayList<>();
        for (FilteredRecord sample : samples) {
            ByteBuffer bytes = path.part() == Part.KEY ? sample.key() : sample.value();
            try {
                if (bytes != null) {
                    Optional.of(payload(sample, path.part(), bytes))
                            .filter(Payload::isInline)
                            .ifPresent(one -> inline.add(one.schema().shape()));
                }
            } catch (Violation | BadRecordException | UndecidedException unreadable) {
                // The trial counts this record.
            }
        }
        return !inline.isEmpty()
                && inline.stream()
                        .allMatch(shape -> Shapes.at(shape, path.names()).isEmpty());
    }

    private Payload payload(FilteredRecord sample, Part part, ByteBuffer bytes) {
        return new Framing(batch, batch.plan().decoder(part), sample, bytes, PlainJson.Syntax.TOLERANT).payload();
    }

    private void review(FilteredRecord sample) {
        BatchRecord typed = batch.typed(sample);
        batch.budget.nextRecord();
        Masked masked = typed.masked();
        Map<Part, String> shown = new EnumMap<>(Part.class);
        shown.put(Part.KEY, text(masked.key() == null ? sample.key() : masked.key()));
        shown.put(Part.VALUE, text(masked.value() == null ? sample.value() : masked.value()));
        shown.put(
                Part.HEADERS,
                Objects.requireNonNullElse(masked.headers(), sample.headers()).stream()
                        .map(header -> text(Utils.wrapNullable(header.value())))
                        .collect(Collectors.joining("\n")));
        for (FieldPath path : masked.isEmpty() ? List.<FieldPath>of() : mask.paths()) {
            for (Object secret : typed.values(path)) {
                shown.forEach((part, text) -> {
                    if (secret.toString().length() >= SHORTEST_SECRET
                            && !isReplacement(secret)
                            && text.contains(secret.toString())) {
                        warnings.add("the value of field=" + path + " is also elsewhere in the " + part.word()
                                + " of a recent record");
                    }
                });
            }
        }
        if (masked.value() != null && fits(sample, requireNonNull(sample.value())) && !fits(sample, masked.value())) {
            warnings.add(
                    "a masked value does not fit its JSON Schema, so a consumer that validates fails; give --with a text that fits");
        }
    }

    private boolean isReplacement(Object value) {
        return value.equals(batch.replacer().text(value.toString()));
    }

    private static String text(@Nullable ByteBuffer bytes) {
        return bytes == null ? "" : Utils.utf8(bytes.duplicate());
    }

    private boolean fits(FilteredRecord sample, ByteBuffer value) {
        Payload payload = payload(sample, Part.VALUE, value);
        try {
            return !(payload.schema() instanceof PlainJson json)
                    || json.shape().accepts(json.read(payload.body(), Wanted.ALL, new Budget()));
        } catch (Violation tooLarge) {
            return true;
        }
    }
}
