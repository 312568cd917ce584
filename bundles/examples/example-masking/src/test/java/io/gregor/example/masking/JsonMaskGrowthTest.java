package io.gregor.example.masking;

import static io.gregor.testing.Growth.RUN;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.testing.Growth;
import org.apache.kafka.common.InvalidRecordException;
import org.junit.jupiter.api.Test;

class JsonMaskGrowthTest {
    @Test
    void aValue() {
        MaskedField fields = MaskedField.paths("email,card.number");

        Growth.in(RUN, "{\"email\":" + RUN, "[" + RUN + "{}]")
                .repeating("{\"card\":", "{\"email\":1},")
                .refusing(InvalidRecordException.class)
                .check(json -> JsonMask.mask(json.getBytes(UTF_8), fields));
    }

    @Test
    void thePathsOfFields() {
        Growth.in(RUN + "a").refusing(IllegalArgumentException.class).check(MaskedField::paths);
    }
}
