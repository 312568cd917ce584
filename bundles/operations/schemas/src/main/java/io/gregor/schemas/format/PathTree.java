package io.gregor.schemas.format;

import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.api.schemas.Mask;
import io.gregor.schemas.json.JsonTokens;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields that a mask names below some place of a record. In a <em>closed</em> tree, all but the shown ones are masked. Immutable. */
public final class PathTree {
    private static final PathTree UNLISTED = new PathTree(List.of(), List.of(), true);
    private static final PathTree FIELDS_SHOWN =
            new PathTree(List.of(), List.of(new Way(List.of(FieldPath.ANY), true)), true);

    private final List<Way> ways;
    private final List<Way> shown;
    private final boolean isClosed;
    private final Map<String, PathTree> children = new HashMap<>();
    private final @Nullable PathTree others;
    private final boolean isMasked;
    private final boolean masksValue;
    private final long initials;

    /** For the last type that has asked. Threads may race: it is immutable, and a lost one is made again. */
    private @Nullable Compiled compiled;

    private record Compiled(Object type, Object result) {}

    /** @param isCertain false for a guess, and below a {@code *} */
    private record Way(List<String> names, boolean isCertain) {
        Way rest() {
            return new Way(names.subList(1, names.size()), isCertain && !beginsWith(FieldPath.ANY));
        }

        boolean beginsWith(String name) {
            return !names.isEmpty() && names.get(0).equals(name);
        }
    }

    private PathTree(List<Way> ways, List<Way> shown, boolean isClosed) {
        this.ways = ways;
        this.shown = shown;
        this.isClosed = isClosed;
        isMasked = endsHere(ways) || (isClosed && shown.isEmpty());
        masksValue = isMasked || (isClosed && !endsHere(shown));
        if (!isMasked) {
            both(ways, shown).stream()
                    .filter(way -> !way.names().isEmpty())
                    .forEach(way -> children.computeIfAbsent(way.names().get(0), this::below));
        }
        others = children.getOrDefault(FieldPath.ANY, isClosed ? UNLISTED : null);
        initials = isMasked || others != null ? JsonTokens.ANY_INITIAL : JsonTokens.initials(children.keySet());
    }

    /** The tree of those paths that begin in one part. */
    public static PathTree of(Mask mask, Part part) {
        return new PathTree(
                both(ways(mask.paths(), part, true), ways(mask.guesses(), part, false)),
                ways(mask.shown(), part, true),
                mask.closes(part));
    }

    private static List<Way> ways(List<FieldPath> paths, Part part, boolean isCertain) {
        return paths.stream()
                .filter(path -> path.part() == part)
                .map(path -> new Way(path.names(), isCertain))
                .toList();
    }

    private static boolean endsHere(List<Way> ways) {
        return ways.stream().anyMatch(way -> way.names().isEmpty());
    }

    private static List<Way> both(List<Way> some, List<Way> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    private PathTree below(String name) {
        return new PathTree(below(ways, name), below(shown, name), isClosed);
    }

    private static List<Way> below(List<Way> ways, String name) {
        return ways.stream()
                .filter(way -> way.beginsWith(name) || way.beginsWith(FieldPath.ANY))
                .map(Way::rest)
                .toList();
    }

    public boolean isEmpty() {
        return ways.isEmpty() && !isClosed;
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Whether a single value at this place is replaced. */
    boolean masksValue() {
        return masksValue;
    }

    /** Whether a single value at this place stays, whatever it is. */
    public boolean showsValue() {
        return !masksValue && ways.isEmpty();
    }

    /** The tree for a record that stands for one value, such as a timestamp. If that is shown, so are its fields. */
    PathTree ofOneValue() {
        return isClosed && showsValue() ? FIELDS_SHOWN : this;
    }

    /** Whether this entry of a map is left out, because its key is data too. */
    boolean dropsEntry() {
        return isClosed && isMasked;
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

    /** The {@link JsonTokens#initials} of all names that have a {@link #child}. */
    long initials() {
        return initials;
    }

    /** What a masker derives from this tree for one type of record, so that no record looks up names. It must be immutable. */
    <T> T compiled(Object type, Class<T> kind, Supplier<T> compiler) {
        Compiled known = compiled;
        if (known == null || known.type() != type) {
            known = new Compiled(type, compiler.get());
            compiled = known;
        }
        return kind.cast(known.result());
    }

    /** Both trees as one. */
    public PathTree and(@Nullable PathTree other) {
        return other == null || other == this
                ? this
                : new PathTree(both(ways, other.ways), both(shown, other.shown), isClosed || other.isClosed);
    }

    /** What this tree masks by name; null if nothing. */
    @Nullable
    PathTree withoutShown() {
        return !isClosed ? this : ways.isEmpty() ? null : new PathTree(ways, List.of(), false);
    }

    /** The tree below a name that a path has in so many words. */
    @Nullable
    PathTree named(String name) {
        List<Way> below =
                ways.stream().filter(way -> way.beginsWith(name)).map(Way::rest).toList();
        return below.isEmpty() ? null : new PathTree(below, List.of(), false);
    }

    /** Whether to replace a value that has no fields, since it could be JSON with a masked one. */
    boolean covers(String text) {
        return masksValue
                || ways.stream()
                        .anyMatch(way ->
                                way.isCertain() || text.contains(way.names().get(0) + "\""));
    }
}
