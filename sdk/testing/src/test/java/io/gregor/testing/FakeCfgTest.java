package io.gregor.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FakeCfgTest {
    public @interface Config {
        int max_bytes() default 1000;

        boolean strict() default true;

        String[] topics() default {};
    }

    @Test
    void givesTheValuesAsANodeDoes() {
        Config config = FakeCfg.of(Config.class, Map.of("max.bytes", "500", "topics", "a,b"));

        assertThat(config.max_bytes()).isEqualTo(500);
        assertThat(config.strict()).isTrue();
        assertThat(config.topics()).containsExactly("a,b");
    }
}
