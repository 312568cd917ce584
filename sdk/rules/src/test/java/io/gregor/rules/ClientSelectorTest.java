package io.gregor.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientSelectorTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            {}                                             | true
            {"principal":"User:a*","client":["x","app"]}   | true
            {"except":"User:bob"}                          | true
            {"principal":"User:bob"}                       | false
            {"principal":"User:alice","except":"User:a*"}  | false
            {"principal":"User:alice","client":"other"}    | false
            """)
    void allPartsMustFit(String rule, boolean selects) {
        assertThat(ClientSelector.of(RuleJson.parse(rule)).selects("User:alice", "app"))
                .isEqualTo(selects);
    }

    @Test
    void anExceptionThatCouldSpareNobodyIsRefused() {
        assertThatThrownBy(() -> ClientSelector.of(RuleJson.parse("{\"except\":\"alice\"}")))
                .hasMessageContaining("as in User:alice");
    }
}
