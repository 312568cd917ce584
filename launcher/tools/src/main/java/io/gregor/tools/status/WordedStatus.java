package io.gregor.tools.status;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the text of {@code gregor status} and {@code node:status} of releases 0.1 and 0.2. No other class reads that wording. Immutable. */
public final class WordedStatus {
    private static final Pattern PLACE = Pattern.compile(" \\((pid|home)=.*");

    private WordedStatus() {}

    /** Takes the warnings, and last {@code PHASE[: REASON]}. Any other text means {@link Phase#NOT_READY}. */
    public static NodeStatus read(List<String> output) {
        List<String> lines = new ArrayList<>();
        for (String line : output) {
            lines.add(PLACE.matcher(line).replaceFirst(""));
        }
        String[] state = (lines.isEmpty() ? "" : lines.remove(lines.size() - 1)).split(": ", 2);
        return NodeStatus.of(state[0], state.length > 1 ? state[1] : "", lines);
    }
}
