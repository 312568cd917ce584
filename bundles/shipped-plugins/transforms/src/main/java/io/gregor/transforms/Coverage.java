package io.gregor.transforms;

import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.api.schemas.Mask;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells from its paths alone what a mask replaces. Immutable. */
final class Coverage {
    /** In an envelope, a masked path may begin with this name. */
    private static final String PAYLOAD = "payload";

    private Coverage() {}

    /** Whether a field is masked with all that it contains. */
    static boolean masks(Mask mask, FieldPath field) {
        return names(mask, field)
                || (mask.closes(field.part())
                        && mask.shown().stream()
                                .noneMatch(shown -> overlap(shown, field) || overlap(shown, inPayload(field))));
    }

    /** Whether a field, or something in it, may be masked. */
    static boolean touches(Mask mask, FieldPath field) {
        return (mask.closes(field.part()) && !lists(mask, field))
                || mask.paths().stream()
                        .anyMatch(path -> overlap(path, field)
                                && (field.part() != Part.HEADERS
                                        || path.names().isEmpty()
                                        || field.names().isEmpty()
                                        || path.equals(field)));
    }

    /** Whether the list of masked fields reaches this one. The name of a header is one name, even with dots. */
    static boolean names(Mask mask, FieldPath field) {
        return Stream.concat(mask.paths().stream(), mask.guesses().stream())
                .anyMatch(path -> (field.part() == Part.HEADERS && !path.names().isEmpty())
                        ? path.equals(field)
                        : path.reaches(field));
    }

    /** Whether the list of readable fields has this one. */
    static boolean lists(Mask mask, FieldPath field) {
        return mask.shown().stream()
                .anyMatch(path -> path.reaches(field)
                        && path.names().size() == field.names().size());
    }

    /** Whether one path may lead to the other or into it. A text on the way to a field may be JSON with that field. */
    private static boolean overlap(FieldPath path, FieldPath field) {
        return path.part() == field.part()
                && IntStream.range(
                                0, Math.min(path.names().size(), field.names().size()))
                        .mapToObj(step ->
                                List.of(path.names().get(step), field.names().get(step)))
                        .allMatch(both ->
                                both.contains(FieldPath.ANY) || both.get(0).equals(both.get(1)));
    }

    private static FieldPath inPayload(FieldPath field) {
        return field.names().indexOf(PAYLOAD) == 0
                ? new FieldPath(
                        field.part(), field.names().subList(1, field.names().size()))
                : field;
    }
}
