package io.gregor.tools.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.shared.text.Printable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Runs {@code state:export}, {@code state:diff} or {@code state:apply} over the socket or over HTTP. Owned by the main thread. */
public record StateCommand(Sender sender, PrintStream out, PrintStream err) {
    private static final int FAILED = 1;
    private static final Set<String> TAKE_VALUE =
            Set.of("--skip", "--for", "--max-errors", "--max-latency", "-o", "--output", "--content", "--files");

    /** Sends the words of a command to a node, prints its output, and returns its status. */
    public interface Sender {
        int send(List<String> words, PrintStream out) throws IOException;
    }

    /** Runs the command, and returns its status. */
    public int run(List<String> words) throws IOException {
        if (words.contains("--help") || words.contains("-h")) {
            return sender.send(words, out);
        }
        return words.get(0).equalsIgnoreCase("state:export") ? export(words) : sendFile(words);
    }

    private int export(List<String> words) throws IOException {
        if (String.join(" ", words).matches(".* (-o|--output)[ =]?json")) {
            return sender.send(words, out);
        }
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        int status = sender.send(
                Stream.concat(words.stream(), Stream.of("--output=json")).toList(), new PrintStream(json, true, UTF_8));
        if (status != 0) {
            return status;
        }
        out.print(YamlWriter.write(new ObjectMapper().readTree(json.toByteArray())));
        if (out.checkError()) {
            err.println("gregor: the export is incomplete, because its output cannot be written");
            return FAILED;
        }
        return 0;
    }

    private int sendFile(List<String> words) throws IOException {
        List<String> names = new ArrayList<>();
        List<String> options = new ArrayList<>();
        for (int at = 1; at < words.size(); at++) {
            boolean isName = !words.get(at).startsWith("-") && !TAKE_VALUE.contains(words.get(at - 1));
            (isName ? names : options).add(words.get(at));
        }
        if (names.isEmpty() || words.contains("--content")) {
            return sender.send(words, out);
        }
        List<String> all = new ArrayList<>(List.of(words.get(0)));
        try {
            List<StateFile> files = StateFiles.read(names);
            files.forEach(file -> all.addAll(List.of("--content", file.content(), "--files", file.files())));
            files.forEach(file -> all.add(file.name()));
            all.addAll(options);
        } catch (IllegalArgumentException wrong) {
            err.println(Printable.of(String.valueOf(wrong.getMessage())));
            return FAILED;
        }
        return sender.send(all, out);
    }
}
