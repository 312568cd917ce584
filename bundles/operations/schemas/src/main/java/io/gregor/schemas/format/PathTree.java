package io.gregor.schemas.format;

import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.api.schemas.Mask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields that a mask names below some place of a record. Immutable. */
public final class PathTree {
    private final List<Way> ways;
    private final Map<String, PathTree> children = new HashMap<>();
    private final @Nullable PathTree others;
    private final boolean isMasked;

    /** @param isCertain false for a guess, and below a {@code *} */
    private record Way(List<String> names, boolean isCertain) {
        Way rest() {
            return new Way(names.subList(1, names.size()), isCertain && !beginsWith(FieldPath.ANY));
        }

        boolean beginsWith(String name) {
            return !names.isEmpty() && names.get(0).equals(name);
        }
    }

    private PathTree(List<Way> ways) {
        this.ways = ways;
        isMasked = ways.stream().anyMatch(way -> way.names().isEmpty());
        if (!isMasked) {
            ways.forEach(way -> children.computeIfAbsent(way.names().get(0), this::below));
        }
        others = children.get(FieldPath.ANY);
    }

    /** The tree of those paths that begin in one part. */
    public static PathTree of(Mask mask, Part part) {
        List<Way> ways = new ArrayList<>();
        mask.paths().stream()
                .filter(path -> path.part() == part)
                .forEach(path -> ways.add(new Way(path.names(), true)));
        mask.guesses().stream()
                .filter(path -> path.part() == part)
                .forEach(path -> ways.add(new Way(path.names(), false)));
        return new PathTree(ways);
    }

    private PathTree below(String name) {
        return new PathTree(ways.stream()
                .filter(way -> way.beginsWith(name) || way.beginsWith(FieldPath.ANY))
                .map(Way::rest)
                .toList());
    }

    public boolean isEmpty() {
        return ways.isEmpty();
    }

    /** Whether the value at this place is replaced, with all that it contains. */
    public boolean isMasked() {
        return isMasked;
    }

    /** Null if nothing of that field is masked. A name with dots counts as so many names. */
    public @Nullable PathTree child(String name) {
        if (isMasked) {
            return this;
        }
        PathTree exact = children.get(name);
        if (exact != null) {
            return exact;
        }
        int dot = name.indexOf('.');
        PathTree first = dot < 0 ? null : children.getOrDefault(name.substring(0, dot), others);
        PathTree dotted = first == null ? null : first.child(name.substring(dot + 1));
        return dotted == null ? others : dotted.and(others);
    }

    /** Both trees as one. */
    PathTree and(@Nullable PathTree other) {
        return other == null || other == this
                ? this
                : new PathTree(Stream.concat(ways.stream(), other.ways.stream()).toList());
    }

    /** The tree below a name that a path has in so many words. */
    @Nullable
    PathTree named(String name) {
        List<Way> below =
                ways.stream().filter(way -> way.beginsWith(name)).map(Way::rest).toList();
        return below.isEmpty() ? null : new PathTree(below);
    }

    /** Whether to replace a value that has no fields, since it could be JSON with a masked one. */
    boolean covers(String text) {
        return isMasked
                || ways.stream()
                        .anyMatch(way ->
                                way.isCertain() || text.contains(way.names().get(0) + "\""));
    }
}
