package io.gregor.schemas.format;

import io.gregor.api.schemas.FieldPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/** Finds the fields of a {@link Shape} by their paths. Immutable. */
public final class Shapes {
    /** In a path, an item of a list or a value of a map. */
    public static final String ITEM = "[]";

    private static final int MAX_LEVELS = 20;
    private static final int MAX_PATHS = 5_000;

    private Shapes() {}

    /** Whether a schema names the field. */
    public static boolean declares(Shape root, List<String> names) {
        return at(root, names).stream().anyMatch(found -> !Shape.UNKNOWN.equals(found));
    }

    /** What a path can lead to, with the branches of unions. Nothing if the schema rules it out. */
    public static List<Shape> at(Shape root, List<String> names) {
        List<Shape> found = new ArrayList<>();
        collect(root, names, 0, found);
        return found;
    }

    /** @param skipped the lists passed since the last name, since one can contain itself */
    private static void collect(Shape shape, List<String> names, int skipped, List<Shape> found) {
        if (names.isEmpty() && shape.kind() != Shape.Kind.UNION) {
            found.add(shape);
            return;
        }
        List<String> rest = names.subList(Math.min(1, names.size()), names.size());
        boolean isItem = !names.isEmpty() && names.get(0).equals(ITEM);
        switch (shape.kind()) {
            case UNKNOWN -> found.add(Shape.UNKNOWN);
            case UNION -> shape.parts().forEach(part -> collect(part, names, skipped, found));
            case MAP -> collect(shape.parts().get(0), rest, 0, found);
            case LIST -> {
                if (skipped < MAX_LEVELS) {
                    collect(shape.parts().get(0), isItem ? rest : names, skipped + 1, found);
                }
            }
            case RECORD -> {
                if (isItem) {
                    found.add(Shape.UNKNOWN);
                } else if (names.get(0).equals(FieldPath.ANY)) {
                    shape.fields().values().forEach(field -> collect(field, rest, 0, found));
                } else {
                    collectField(shape, names, found);
                }
            }
            default -> {}
        }
    }

    /** A name may have dots. */
    private static void collectField(Shape record, List<String> names, List<Shape> found) {
        for (int count = 1; count <= names.size(); count++) {
            Shape field = record.field(String.join(".", names.subList(0, count)));
            if (field != null) {
                collect(field, names.subList(count, names.size()), 0, found);
            }
        }
    }

    /** The paths of a schema's fields, the shortest first, up to a few thousand. */
    public static Set<String> paths(Shape root) {
        record Place(String path, Shape shape, int level) {}
        Set<String> paths = new LinkedHashSet<>();
        Queue<Place> open = new ArrayDeque<>(List.of(new Place("", root, 0)));
        for (int i = 0; i < MAX_PATHS && !open.isEmpty(); i++) {
            Place place = open.remove();
            if (place.level() < MAX_LEVELS && place.shape().kind() != Shape.Kind.MAP) {
                place.shape().parts().forEach(part -> open.add(new Place(place.path(), part, place.level() + 1)));
                place.shape().fields().forEach((name, field) -> {
                    paths.add(place.path() + "." + name);
                    open.add(new Place(place.path() + "." + name, field, place.level() + 1));
                });
            }
        }
        return paths;
    }
}
