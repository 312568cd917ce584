package io.gregor.shell.internal.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a principal of a rule may be misspelled. */
class PrincipalSearchTest {
    private static final List<String> NAMED = List.of("User:analyst", "User:*");

    private static StandardAcl reads(String principal, String prefix) {
        return new StandardAcl(
                ResourceType.TOPIC,
                prefix,
                PatternType.PREFIXED,
                principal,
                "*",
                AclOperation.READ,
                AclPermissionType.ALLOW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"User:analyst", "User:ana*", "User:guest", "User:*", "*"})
    void principalThatIsNamedOrHasLoggedInRaisesNoDoubt(String principal) {
        assertThat(PrincipalSearch.inCluster(principal, NAMED, () -> List.of("User:guest")))
                .isEmpty();
    }

    @Test
    void strangerIsNamedWithWhomItResembles() {
        assertThat(PrincipalSearch.inCluster("User:analist", NAMED, List::of).orElseThrow())
                .endsWith("the nearest is User:analyst");
        assertThat(PrincipalSearch.inCluster("User:bo", NAMED, List::of).orElseThrow())
                .doesNotContain("nearest");
    }

    @Test
    void teamLearnsNothingOfThePrincipalsOfOthers() {
        List<StandardAcl> acls = List.of(reads("User:analyst", "pay."), reads("User:clerk", "hr."));

        assertThat(PrincipalSearch.onTopic("User:analyst", "pay.cards", acls)).isEmpty();
        for (String principal : List.of("User:analist", "User:clerk")) {
            assertThat(PrincipalSearch.onTopic(principal, "pay.cards", acls))
                    .contains("no ACL of topic=pay.cards names principal=" + principal);
        }
    }

    @Test
    void topicThatIsOpenToAllGivesNoHint() {
        assertThat(PrincipalSearch.onTopic("User:a", "pay.cards", List.of())).isEmpty();
        assertThat(PrincipalSearch.onTopic("User:a", "pay.cards", List.of(reads("User:*", "pay."))))
                .isEmpty();
    }
}
