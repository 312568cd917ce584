package io.gregor.itest.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries of {@code docs/reference/shell.md}: list items that begin with a command's usage. Immutable. */
record ShellPage(String text) {
    private static final String ENTRY = "(?m)^- `([a-z-]+:[a-z]+)([^`]*)`(.*(?:\n  .*)*)";
    private static final String JSON = "JSON( with a key)?: `([^`]*)`";

    /** The items of the list that says what {@code [OPTION...]} stands for. */
    private static final String COMMON_OPTIONS = "`OPTION` is one of:\n((?:\n.+)+)";

    /**
     * One object in a command's JSON.
     *
     * @param path the names that lead to it from the top of the document
     */
    record JsonObject(String command, List<String> path, List<String> names) {}

    static ShellPage read() throws IOException {
        return new ShellPage(Files.readString(Path.of("../docs/reference/shell.md")));
    }

    static Set<String> optionsIn(String usage) {
        return find("--[a-z][a-z-]*", usage).map(MatchResult::group).collect(Collectors.toSet());
    }

    /** The options of each command. */
    Map<String, Set<String>> options() {
        String common = find(COMMON_OPTIONS, text).findFirst().orElseThrow().group(1);
        Map<String, Set<String>> options = new TreeMap<>();
        find(ENTRY, text)
                .forEach(entry ->
                        options.put(entry.group(1), optionsIn(entry.group(2).replace("[OPTION...]", common))));
        return options;
    }

    /** The objects of all entries. The JSON "with a key" belongs to the command followed by {@code KEY}. */
    List<JsonObject> jsonObjects() {
        List<JsonObject> objects = new ArrayList<>();
        find(ENTRY, text).forEach(entry -> find(JSON, entry.group(3)).forEach(json -> {
            String command = entry.group(1) + (json.group(1) == null ? "" : " KEY");
            Iterator<String> words =
                    find("\\w+\\{?|}", json.group(2)).map(MatchResult::group).iterator();
            readObject(command, List.of(), words, objects);
        }));
        return objects;
    }

    /** Reads names such as {@code a b{c d}}, up to the brace that closes this object. */
    private static void readObject(String command, List<String> path, Iterator<String> words, List<JsonObject> into) {
        List<String> names = new ArrayList<>();
        while (words.hasNext()) {
            String word = words.next();
            if (word.equals("}")) {
                break;
            }
            String name = word.replace("{", "");
            names.add(name);
            if (word.endsWith("{")) {
                readObject(
                        command, Stream.concat(path.stream(), Stream.of(name)).toList(), words, into);
            }
        }
        into.add(new JsonObject(command, path, names));
    }

    private static Stream<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }
}
