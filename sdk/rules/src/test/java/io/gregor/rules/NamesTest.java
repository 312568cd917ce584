package io.gregor.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamesTest {
    @ParameterizedTest
    @CsvSource({
        "orders,orders,true,true",
        "order,orders,false,false",
        "orders*,orders,true,true",
        "Or*,orders,false,false",
        "*,orders,true,true",
        "*,__consumer_offsets,true,false",
        "__*,__consumer_offsets,true,true"
    })
    void onlyALoneStarDiffersBetweenRulesAndFilters(String pattern, String name, boolean inRule, boolean inFilter) {
        assertThat(new Names(List.of(pattern)).has(name)).isEqualTo(inRule);
        assertThat(Names.ofFilteredTopics(List.of(pattern)).has(name)).isEqualTo(inFilter);
    }

    @Test
    void noPatternHasNothingAndAdmitsAll() {
        assertThat(new Names(List.of()).has("a")).isFalse();
        assertThat(new Names(List.of()).admit("a")).isTrue();
    }

    @Test
    void aStarInTheMiddleIsAMistakeInARuleAndFitsNoTopicOfAFilter() {
        assertThatThrownBy(() -> new Names(List.of("a*b"))).hasMessageContaining("only at its end");
        assertThat(Names.isTopicPattern("a*b")).isFalse();
        assertThat(Names.ofFilteredTopics(List.of("a*b")).admit("ab")).isFalse();
    }

    @Test
    void topicsOfARuleMayBeSuffixes() {
        assertThat(Stream.of("app-changelog", "log", "app-changelog-2", "orders")
                        .filter(Names.ofTopics(List.of("*-changelog", "ord*"))::has))
                .containsExactly("app-changelog", "orders");
        assertThatThrownBy(() -> Names.ofTopics(List.of("*a*"))).hasMessageContaining("at its start or its end");
    }
}
