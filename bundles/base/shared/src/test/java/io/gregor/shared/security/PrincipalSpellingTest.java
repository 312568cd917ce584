package io.gregor.shared.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
    @ValueSource(strings = {"User:CN=a, O=b", "User:O = b, CN = a", "User:/O=b/CN=a", "User:subject=CN=a,O=b"})
    void namesASubjectAsToolsPrintIt(String principal) {
        assertThat(PrincipalSpelling.problem(principal).orElseThrow()).contains(principal, "RFC2253");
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
