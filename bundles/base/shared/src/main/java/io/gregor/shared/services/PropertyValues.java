package io.gregor.shared.services;

import java.lang.reflect.Array;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a service property, which OSGi allows to be one value, an array or a collection. Immutable. */
public final class PropertyValues {
    private PropertyValues() {}

    /** All values in their order; none for null. */
    public static Stream<Object> of(@Nullable Object property) {
        if (property instanceof Collection<?> many) {
            return many.stream().flatMap(PropertyValues::of);
        }
        if (property != null && property.getClass().isArray()) {
            return IntStream.range(0, Array.getLength(property)).boxed().flatMap(i -> of(Array.get(property, i)));
        }
        return Stream.ofNullable(property);
    }

    /** The values that are numbers, such as those of {@code api.key}. */
    public static List<Integer> numbers(@Nullable Object property) {
        return of(property)
                .filter(Number.class::isInstance)
                .map(one -> ((Number) one).intValue())
                .toList();
    }
}
