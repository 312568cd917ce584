package io.gregor.tools.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads YAML or JSON from the parser's events. It resolves no type but null, so {@code no} and {@code 010} stay as they were typed. No
 * message quotes the file, which may hold secrets. Owned by the main thread.
 */
final class YamlReader {
    static final int MAX_DEPTH = 20;
    static final int MAX_VALUES = 500_000;

    private static final String MERGE = "<<";
    private static final String TEXT_TAG = "tag:yaml.org,2002:str";
    private static final Pattern JSON = Pattern.compile("\\s*\\{(\\s*\"|\\r?\n)");
    private static final Set<String> NO_VALUE = Set.of("~", "null", "Null", "NULL");

    private final String file;
    private final List<String> lines;
    private final Iterator<Event> events;
    private final Map<Anchor, Node> anchors = new HashMap<>();
    private int values;
    private int line = 1;

    private YamlReader(String file, List<String> lines, Iterator<Event> events) {
        this.file = file;
        this.lines = lines;
        this.events = events;
    }

    /** Throws an {@link IllegalArgumentException} with the file and the line. */
    static Node read(String file, String text) {
        // JSON has tabs only between its values, and may be indented with them.
        String yaml = JSON.matcher(text).lookingAt() ? text.replace('\t', ' ') : text;
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(Math.max(1024, yaml.length() / 64)) // the parser copies a long value for each buffer
                .build();
        YamlReader reader = new YamlReader(
                file,
                yaml.lines().toList(),
                new Parse(settings).parseString(yaml).iterator());
        try {
            return reader.document();
        } catch (MarkedYamlEngineException malformed) {
            throw reader.wrong(malformed, yaml);
        } catch (ReaderException unprintable) {
            int at = Math.max(0, yaml.indexOf(unprintable.getCodePoint()));
            throw wrong(
                    file, (int) yaml.substring(0, at + 1).lines().count(), "it has a control character; delete that");
        } catch (YamlEngineException | IllegalArgumentException | IndexOutOfBoundsException unusual) {
            throw unusual instanceof Mistake known ? known : wrong(file, reader.line, "what follows is not YAML");
        }
    }

    /** A mistake in the file, as opposed to a fault of the library. */
    static final class Mistake extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private Mistake(String message) {
            super(message);
        }
    }

    static Mistake wrong(String file, int line, String reason) {
        return new Mistake("file=" + file + " line=" + line + ": " + reason);
    }

    private Mistake wrong(MarkedYamlEngineException malformed, String yaml) {
        int at = malformed.getProblemMark().map(Mark::getLine).orElse(line - 1);
        if (yaml.lines()
                .skip(at)
                .findFirst()
                .filter(text -> text.contains("\t"))
                .isPresent()) {
            return wrong(file, at + 1, "it has a tab; use spaces");
        }
        String since = malformed
                .getContextMark()
                .filter(start -> start.getLine() != at)
                .map(start -> " in what begins at line=" + (start.getLine() + 1))
                .orElse("");
        return wrong(
                file,
                at + 1,
                "it is not YAML" + since
                        + "; check the indentation and the brackets, and put a value in quotes if it has one of {}[],*&# or a colon and a space");
    }

    private Event next() {
        Event event = events.next();
        line = event.getStartMark().map(mark -> mark.getLine() + 1).orElse(line);
        return event;
    }

    /** Empty documents do not count, because a final {@code ---} begins one. */
    private Node document() {
        Node whole = new Node.Text(1, null);
        while (events.hasNext()) {
            if (next() instanceof NodeEvent start) {
                Node one = value(start, 0);
                if (!isNothing(whole) && !isNothing(one)) {
                    throw wrong(file, one.line(), "a second document begins here; join the two");
                }
                whole = isNothing(one) ? whole : one;
            }
        }
        return whole;
    }

    private static boolean isNothing(Node node) {
        return node instanceof Node.Text scalar && scalar.text() == null;
    }

    private Node value(NodeEvent start, int depth) {
        count(1, depth);
        if (start instanceof AliasEvent alias) {
            return Optional.ofNullable(anchors.get(alias.getAlias()))
                    .orElseThrow(() -> wrong(
                            file, line, "it refers to no earlier anchor; put a value that begins with * in quotes"));
        }
        Optional<String> tag =
                start instanceof ScalarEvent scalar ? scalar.getTag() : ((CollectionStartEvent) start).getTag();
        if (tag.filter(name -> !name.equals(TEXT_TAG)).isPresent()) {
            throw wrong(file, line, "tags are not supported; put a value that begins with ! in quotes");
        }
        Node node = start instanceof ScalarEvent scalar
                ? text(scalar)
                : start.getEventId() == Event.ID.MappingStart ? entries(depth) : items(depth);
        start.getAnchor().ifPresent(anchor -> anchors.put(anchor, node));
        return node;
    }

    private void count(int more, int depth) {
        values += more;
        if (depth > MAX_DEPTH || values > MAX_VALUES) {
            throw tooLarge(file, line);
        }
    }

    static Mistake tooLarge(String file, int line) {
        return wrong(
                file,
                line,
                "a file may have depth=" + MAX_DEPTH + " and values=" + MAX_VALUES
                        + ", with its aliases expanded; split it");
    }

    private Node text(ScalarEvent scalar) {
        if (!scalar.isPlain()) {
            return new Node.Text(line, scalar.getValue());
        }
        int last = Math.min(
                lines.size(), scalar.getEndMark().map(end -> end.getLine() + 1).orElse(line));
        for (int next = line + 1; next <= last && scalar.getValue().contains(" - "); next++) {
            if (lines.get(next - 1).stripLeading().startsWith("- ")) {
                throw wrong(file, next, "it would continue the value above; indent the entries of a list alike");
            }
        }
        boolean isNothing =
                scalar.getValue().isEmpty() || (scalar.getTag().isEmpty() && NO_VALUE.contains(scalar.getValue()));
        return new Node.Text(line, isNothing ? null : scalar.getValue());
    }

    private Node items(int depth) {
        Node.Items list = new Node.Items(line, new ArrayList<>());
        while (next() instanceof NodeEvent start) {
            list.items().add(value(start, depth + 1));
        }
        return list;
    }

    /** The entries that {@code <<} takes from other maps come first, and yield to the map's own. */
    private Node entries(int depth) {
        int firstLine = line;
        List<Node.Entry> own = new ArrayList<>();
        Map<String, Node.Entry> merged = new LinkedHashMap<>();
        while (next() instanceof NodeEvent start) {
            int keyLine = line;
            if (!(start instanceof ScalarEvent key)) {
                throw wrong(file, keyLine, "a key must be a text; put a value that begins with { in quotes");
            }
            Node value = value((NodeEvent) next(), depth + 1);
            if (key.isPlain() && key.getValue().equals(MERGE)) {
                merge(value, keyLine, merged);
            } else {
                own.add(new Node.Entry(keyLine, key.getValue(), value));
            }
        }
        own.forEach(entry -> merged.remove(entry.key()));
        own.addAll(0, merged.values());
        return new Node.Entries(firstLine, own);
    }

    private void merge(Node from, int keyLine, Map<String, Node.Entry> into) {
        for (Node one : from instanceof Node.Items several ? several.items() : List.of(from)) {
            if (!(one instanceof Node.Entries map)) {
                throw wrong(file, keyLine, MERGE + " needs the alias of a map, or a list of those");
            }
            count(1 + map.entries().size(), 0);
            Set<String> keys = new HashSet<>();
            for (Node.Entry entry : map.entries()) {
                if (!keys.add(entry.key())) {
                    throw wrong(file, entry.line(), "its key comes twice; join the two");
                }
                into.putIfAbsent(entry.key(), entry);
            }
        }
    }
}
