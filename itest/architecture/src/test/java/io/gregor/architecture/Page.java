package io.gregor.architecture;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A Markdown page, read as far as the rules on the docs need it. Immutable.
 *
 * @param file its path from the root of the project
 */
record Page(String file, String text) {
    private static final Pattern SPAN = Pattern.compile("`([^`\\n]+)`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+)$");
    private static final Pattern LIST_ITEM = Pattern.compile("(?:[-*]|\\d+\\.) .*");

    /** A piece of a page, with the number of its line. */
    record Piece(int line, String text) {}

    static Page read(String file) {
        return new Page(file, Project.read(file));
    }

    /** The targets of its links and images. */
    List<Piece> links() {
        return find(LINK, SPAN.matcher(prose()).replaceAll(""));
    }

    /** What it has in backticks. */
    List<Piece> spans() {
        return find(SPAN, prose());
    }

    /** The anchors that GitHub gives its headings. */
    Set<String> anchors() {
        Set<String> anchors = new HashSet<>();
        for (Piece heading : find(HEADING, prose())) {
            String first = LINK.matcher(heading.text().strip())
                    .replaceAll("")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            String anchor = first;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = first + "-" + repeat;
            }
        }
        return anchors;
    }

    /** The text with empty lines in place of its blocks of code. */
    String prose() {
        StringBuilder prose = new StringBuilder();
        boolean isFenced = false;
        boolean isInList = false;
        boolean isAfterProse = false;
        for (String line : text.lines().toList()) {
            boolean isFence = line.strip().startsWith("```");
            isFenced ^= isFence;
            if (!line.isBlank() && !line.startsWith(" ")) {
                isInList = LIST_ITEM.matcher(line).matches();
            }
            boolean isIndented = !isAfterProse && line.startsWith(" ".repeat(isInList ? 6 : 4));
            isAfterProse = !(isFence || isFenced || isIndented || line.isBlank());
            prose.append(isAfterProse ? line : "").append('\n');
        }
        return prose.toString();
    }

    /** The first group of each match. */
    static List<Piece> find(Pattern pattern, String text) {
        List<Piece> pieces = new ArrayList<>();
        pattern.matcher(text).results().forEach(match -> {
            long before =
                    text.chars().limit(match.start()).filter(c -> c == '\n').count();
            pieces.add(new Piece((int) before + 1, match.group(1)));
        });
        return pieces;
    }
}
