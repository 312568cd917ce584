package io.gregor.node.internal.change;

import static io.gregor.testing.Growth.NUMBER;
import static io.gregor.testing.Growth.RUN;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.gregor.testing.Growth;
import org.junit.jupiter.api.Test;

class JournalLineGrowthTest {
    @Test
    void aLine() {
        Growth.in(RUN, "{\"number\":" + RUN + "}", "{\"who\":\"" + RUN + "\"}", "{\"after\":{" + RUN + "\"a\":\"\"}}")
                .repeating("{\"a\":", "\"k" + NUMBER + "\":\"v\",")
                .refusing(IllegalArgumentException.class, JsonProcessingException.class)
                .check(JournalLine::parse);
    }
}
