package io.gregor.tools.shell;

import static io.gregor.testing.Growth.RUN;

import io.gregor.testing.Growth;
import java.util.List;
import org.junit.jupiter.api.Test;

class TypedLineGrowthTest {
    @Test
    void aTypedLine() {
        Growth.in(RUN, "topic:list " + RUN + " --watch")
                .repeating("'", "(", "--watch ")
                .refusing(IllegalArgumentException.class)
                .check(line -> {
                    Word.split(Word.escape(line));
                    Watch.find(List.of(line));
                });
    }
}
