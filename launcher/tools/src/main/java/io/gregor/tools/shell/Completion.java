package io.gregor.tools.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/** Completes the word at the cursor with what the node suggests. Immutable. */
record Completion(NodeSocket node) implements Parser, Completer {
    @Override
    public ParsedLine parse(String line, int cursor, ParseContext context) {
        List<String> words = new ArrayList<>();
        int rawLength = 0;
        for (Word word : Word.split(line.substring(0, cursor))) {
            if (word.isOperator()) {
                words.clear();
            } else {
                words.add(word.text());
                rawLength = word.end() == cursor ? cursor - word.start() : 0;
            }
        }
        if (rawLength == 0) {
            words.add("");
        }
        return new UpToCursor(line, cursor, words, rawLength);
    }

    /** Without this, JLine would remove the backslashes from a line. */
    @Override
    public boolean isEscapeChar(char letter) {
        return false;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        List<String> request = new ArrayList<>(List.of("shell:suggest", "--"));
        request.addAll(line.words());
        try {
            NodeSocket.Reply reply = node.ask(request);
            if (reply.status() == 0) {
                reply.lines()
                        .forEach(word ->
                                candidates.add(new Candidate(word, word, null, null, null, null, !word.endsWith("="))));
            }
        } catch (IOException noNode) {
            candidates.clear();
        }
    }

    /** The words of the command at the cursor. The last one ends there. */
    private record UpToCursor(String line, int cursor, List<String> words, int rawWordLength)
            implements CompletingParsedLine {
        @Override
        public String word() {
            return words.get(wordIndex());
        }

        @Override
        public int wordIndex() {
            return words.size() - 1;
        }

        @Override
        public int wordCursor() {
            return word().length();
        }

        @Override
        public int rawWordCursor() {
            return rawWordLength;
        }

        @Override
        public CharSequence escape(CharSequence candidate, boolean isComplete) {
            return Word.escape(candidate.toString());
        }
    }
}
