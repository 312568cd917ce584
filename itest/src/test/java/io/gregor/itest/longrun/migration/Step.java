package io.gregor.itest.longrun.migration;

import static org.assertj.core.api.Assertions.contentOf;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Immutable. The sections of docs/migrate.md that have a code block, in the order of the page. */
enum Step {
    SET_THE_VARIABLES,
    CHECK_EACH_NODE,
    CHECK_THE_CLUSTER,
    REPLACE_KAFKA,
    WAIT_FOR_THE_NODE,
    UNDO_WHAT_KAFKA_LACKS,
    REPLACE_GREGOR;

    private static final Pattern HEADING_OR_BLOCK = Pattern.compile("(?ms)^#+ ([^\n]+)|^```bash\n(.*?)^```");

    record Block(Step step, String commands) {}

    /** Fails if the page has a block under another heading. */
    static List<Block> blocks() {
        List<Block> blocks = new ArrayList<>();
        Matcher found = HEADING_OR_BLOCK.matcher(contentOf(new File("../docs/migrate.md")));
        String heading = "";
        while (found.find()) {
            if (found.group(1) != null) {
                heading = found.group(1);
            } else {
                blocks.add(new Block(valueOf(heading.toUpperCase(Locale.ROOT).replace(' ', '_')), found.group(2)));
            }
        }
        return blocks;
    }

    String commands() {
        return blocks().get(ordinal()).commands();
    }
}
