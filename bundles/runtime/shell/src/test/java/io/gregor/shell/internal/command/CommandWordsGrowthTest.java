package io.gregor.shell.internal.command;

import static io.gregor.testing.Growth.NUMBER;
import static io.gregor.testing.Growth.RUN;

import io.gregor.shell.Typed;
import io.gregor.shell.internal.output.Address;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.internal.rollout.TrialTerms;
import io.gregor.testing.Growth;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandWordsGrowthTest {
    private final Growth words = Growth.in(RUN).refusing(IllegalArgumentException.class);

    @Test
    void optionsAndDurations() {
        Syntax syntax = Typed.syntax(CommandWordsFuzzTest.Samples.class, "roll");

        Growth.in(RUN, "a=1 --for " + RUN, "a=1 --max-errors " + RUN, "a=1 " + RUN)
                .repeating("k" + NUMBER + "=v ", "--skip 1 ")
                .refusing(IllegalArgumentException.class)
                .check(line -> {
                    ParsedArguments read = syntax.read(line.split(" ", -1));
                    read.pairs(read.from(0));
                    TrialTerms.ofRollout(read, new Caller("jane"), false);
                });
    }

    @Test
    void addresses() {
        words.repeating(":1").check(word -> Address.of("address", word));
    }

    @Test
    void suggestionsOfCommands() {
        words.check(new CommandNames(List.of("topic:list", "group:lag"))::nearest);
    }

    @Test
    void reasonsOfRefusals() {
        Growth.in("a" + RUN + "b").check(ProgressWaiter::oneLine);
    }

    @Test
    void filtersAndCellsOfATable() {
        words.repeating("\u001b").check(text -> {
            Table table = new Table("NAME");
            table.add("a");
            table.matching(List.of(text.split(" ", -1))).add(text);
            table.text();
        });
    }
}
