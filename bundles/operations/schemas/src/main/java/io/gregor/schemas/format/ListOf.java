package io.gregor.schemas.format;

import java.util.List;

/** The shape of a list. Immutable. */
record ListOf(Shape item) implements Shape {
    @Override
    public Kind kind() {
        return Kind.LIST;
    }

    @Override
    public List<Shape> parts() {
        return List.of(item);
    }
}
