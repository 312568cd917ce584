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

/** Some entries of {@code docs/reference/commands.md}, by the names of their commands. Immutable. */
record ShellPage(Map<String, String> entries) {
    private static final String JSON = "(?m)^- JSON(?: with `([^`]*)`)?: `([^`]*)`";

    /**
     * One object in a command's JSON.
     *
     * @param path the names that lead to it from the top of the document
     */
    record JsonObject(String command, List<String> path, List<String> names) {}

    static ShellPage ofTheNode() throws IOException {
        return read(false);
    }

    static ShellPage ofShippedPlugins() throws IOException {
        return read(true);
    }

    private static ShellPage read(boolean isOfPlugins) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        Stream.of(Files.readString(Path.of("../docs/reference/commands.md")).split("\n## "))
                .skip(1)
                .filter(entry -> entry.contains("\n- Plugin: ") == isOfPlugins)
                .forEach(entry -> entries.put(entry.substring(0, entry.indexOf('\n')), entry));
        return new ShellPage(entries);
    }

    static Set<String> optionsIn(String usage) {
        return find("--[a-z][a-z-]*", usage).map(MatchResult::group).collect(Collectors.toSet());
    }

    /** The options of each command. */
    Map<String, Set<String>> options() {
        Map<String, Set<String>> options = new TreeMap<>();
        entries.forEach((command, entry) -> options.put(
                command,
                optionsIn(entry.lines().filter(line -> line.startsWith("    ")).collect(Collectors.joining(" ")))));
        return options;
    }

    /** The objects of all entries. The JSON "with KEY" belongs to the command followed by {@code KEY}. */
    List<JsonObject> jsonObjects() {
        List<JsonObject> objects = new ArrayList<>();
        entries.forEach((name, entry) -> find(JSON, entry).forEach(json -> {
            String command = name + (json.group(1) == null ? "" : " " + json.group(1));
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
