package io.gregor.shared.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrincipalSpellingTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "User:alice",
                "User:*",
                "User:CN=a b,O=c",
                "User:CN=a,O=Shop\\, Inc.",
                "User:cn=a,o=b",
                "User:Doe, Jane",
                "Group:CN=a, O=b"
            })
    void acceptsWhatAClientCanBe(String principal) {
        assertThat(PrincipalSpelling.problem(principal)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"User:/O=b/CN=a", "User:subject=CN=a,O=b"})
    void namesASubjectAsToolsPrintIt(String principal) {
        assertThat(PrincipalSpelling.problem(principal).orElseThrow()).contains(principal, "RFC2253");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "User:CN=a, O=b|User:CN=a,O=b",
                "User:O = b, CN = a|User:O=b,CN=a",
                "User:CN=j\\C3\\B6rg|User:CN=jörg",
                "User:emailAddress=a@b,CN=a|User:1.2.840.113549.1.9.1=#1603614062,CN=a"
            })
    void givesTheSpellingOfTheNode(String principal, String right) {
        assertThat(PrincipalSpelling.problem(principal).orElseThrow()).endsWith("write " + right);
    }

    @ParameterizedTest
    @ValueSource(strings = {"User:a,User:b", "User:a User:b", "User:CN=a,O=b, User:CN=c"})
    void namesAListWithAnotherSeparator(String principal) {
        assertThat(PrincipalSpelling.problem(principal).orElseThrow()).contains("semicolons");
    }

    @Test
    void whatAListOrAQuoteLeavesInANameIsReported() {
        assertThat(List.of("User:bob;User:ann", "User:\"bob\"", "User:'bob'", "User:bob,", "User:b\u200bob"))
                .allSatisfy(principal ->
                        assertThat(PrincipalSpelling.problem(principal)).isPresent());
    }
}
