package io.gregor.shell.internal.gogo;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import org.apache.felix.gogo.runtime.Closure;
import org.apache.felix.gogo.runtime.EOFError;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.gogo.runtime.Parser.Executable;
import org.apache.felix.gogo.runtime.Parser.Program;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.jspecify.annotations.Nullable;

/** Parses with Gogo's parser, and remembers how each closure was typed. Owned by the thread that runs the line. */
public final class LineParser {
    private static final int MAX_DEPTH = 32;

    private final IdentityHashMap<Object, String> closures = new IdentityHashMap<>();
    private final Redirections redirections;

    /** Parses lines whose output files these redirections write. */
    public LineParser(Redirections redirections) {
        this.redirections = redirections;
    }

    /**
     * Returns the parts of a line between its semicolons and line breaks. An unfinished line of a conversation has none.
     *
     * @throws IllegalArgumentException if the line cannot be parsed
     */
    public List<Program> steps(CharSequence line, @Nullable Conversation conversation) {
        try {
            return split(parser(line).program());
        } catch (EOFError unfinished) {
            if (conversation == null) {
                throw new IllegalArgumentException(
                        "the command is unfinished: open=" + unfinished.missing()
                                + "; complete it, or put the value in single quotes",
                        unfinished);
            }
            conversation.syntax =
                    unfinished.missing().equals("escape") ? Conversation.Syntax.ESCAPED : Conversation.Syntax.OPEN;
            return List.of();
        } catch (SyntaxError invalid) {
            if (conversation != null) {
                conversation.syntax = Conversation.Syntax.INVALID;
            }
            throw new IllegalArgumentException(
                    "the command cannot be read: " + invalid.getMessage()
                            + "; correct it, or put the value in single quotes",
                    invalid);
        }
    }

    private static List<Program> split(Program line) {
        List<Program> steps = new ArrayList<>();
        List<Executable> tokens = line.tokens();
        int start = 0;
        for (int end = 1; end <= tokens.size(); end++) {
            Executable last = tokens.get(end - 1);
            if (end == tokens.size()
                    || (last instanceof Parser.Operator && last.toString().matches("[;\n]"))) {
                steps.add(new Program(line, tokens.subList(start, end)));
                start = end;
            }
        }
        return steps;
    }

    Parser parser(CharSequence text) {
        requireShallow(text);
        return new Parser(text) {
            @Override
            public Parser.Closure closure() {
                Parser.Closure parsed = super.closure();
                closures.put(parsed.program(), parsed.toString());
                return parsed;
            }

            @Override
            public Parser.Statement statement() {
                return redirections.rewritten(super.statement());
            }
        };
    }

    /** Gogo parses and runs brackets by recursion, and starts a thread for each pair. */
    private static void requireShallow(CharSequence text) {
        boolean isQuoted = false;
        for (int at = 0, depth = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            isQuoted ^= letter == '\'';
            if (!isQuoted && "([{".indexOf(letter) >= 0 && ++depth > MAX_DEPTH) {
                throw new IllegalArgumentException("the command nests its brackets too deeply: limit=" + MAX_DEPTH
                        + "; put the value in single quotes");
            } else if (!isQuoted && ")]}".indexOf(letter) >= 0) {
                depth = Math.max(0, depth - 1);
            }
        }
    }

    /** Returns the text of all closures so far, with the commands that they may call. */
    public String closures() {
        return String.join("\n", closures.values());
    }

    /** Returns a closure as it was typed. Its own {@code toString} drops backslashes and blanks, even within quotes. */
    Optional<String> text(Closure closure) {
        try {
            Field program = Closure.class.getDeclaredField("program");
            program.setAccessible(true);
            return Optional.ofNullable(closures.get(program.get(closure)));
        } catch (ReflectiveOperationException otherGogo) {
            throw new LinkageError("Gogo's closure has no field=program", otherGogo);
        }
    }
}
