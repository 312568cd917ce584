package io.gregor.shell.workbench.securing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.outcome.UsedRights.Use;
import io.gregor.shell.workbench.securing.Observations.Cover;
import io.gregor.shell.workbench.securing.Observations.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProposalTest {

    private final List<Right> rights = new ArrayList<>();
    private final List<String> topics = new ArrayList<>();

    private final List<String> groups = new ArrayList<>();
    private final List<AclBinding> acls = new ArrayList<>();

    /** A use is a user, an operation, a type and a name, with spaces. */
    private void saw(Cover cover, String... uses) {
        for (String use : uses) {
            String[] words = use.split(" ", 4);
            rights.add(new Right(
                    new Use(
                            "User:" + words[0],
                            AclOperation.valueOf(words[1]),
                            ResourceType.valueOf(words[2]),
                            words[3],
                            "10.0.0.1",
                            1,
                            2),
                    cover));
        }
    }

    private List<String> proposed() {
        return new Proposal(rights, Map.of(ResourceType.TOPIC, topics, ResourceType.GROUP, groups), acls)
                .acls().entrySet().stream()
                        .map(acl -> (acl.getKey().withheld().isEmpty() ? "" : "# ")
                                + acl.getKey().principal() + " " + acl.getValue() + " "
                                + acl.getKey().name() + (acl.getKey().isPrefix() ? "…" : ""))
                        .toList();
    }

    @Test
    void anImpliedRightAndACoveredRightAreLeftOut() {
        saw(Cover.NONE, "ann DESCRIBE TOPIC orders", "ann WRITE TOPIC orders", "ann DESCRIBE TOPIC bills");
        saw(Cover.ACL, "ann READ TOPIC stock");

        assertThat(proposed()).containsExactly("User:ann [DESCRIBE] bills", "User:ann [WRITE] orders");
    }

    @ParameterizedTest
    @CsvSource({
        "GROUP, console-consumer-83, console-consumer-…",
        "GROUP, job-20270109, job-…",
        "GROUP, billing-v2, billing-v2",
        "GROUP, app-2024x, app-2024x",
        "GROUP, 0b1f3c52-9d1e-4c57-8a0e-1f2a3b4c5d6e, 0b1f3c52-9d1e-4c57-8a0e-1f2a3b4c5d6e",
        "TRANSACTIONAL_ID, count-0b1f3c52-9d1e-4c57-8a0e-1f2a3b4c5d6e-1, count-…",
        "TRANSACTIONAL_ID, count-abcdefab-9d1e-4c57-8a0e-1f2a3b4c5d6e-1, count-…",
        "TOPIC, orders-2027, orders-2027"
    })
    void aGeneratedNameBecomesAPrefix(String type, String name, String target) {
        saw(Cover.NONE, "ann READ " + type + " " + name);

        assertThat(proposed()).containsExactly("User:ann [READ] " + target);
    }

    @Test
    void theTopicsOfKafkaStreamsGetThePrefixOfTheirGroupUnlessItCoversAForeignTopic() {
        saw(
                Cover.NONE,
                "ann READ GROUP word-count",
                "ann WRITE TOPIC word-count-counts-changelog",
                "ann DELETE TOPIC word-count-words-repartition");
        assertThat(proposed()).containsExactly("User:ann [WRITE, DELETE] word-count-…", "User:ann [READ] word-count");

        topics.add("word-count-salaries");
        assertThat(proposed()).hasSize(3).noneMatch(acl -> acl.endsWith("…"));
    }

    @Test
    void aPrefixNeverCoversTheIdOfAnotherPrincipal() {
        saw(Cover.NONE, "ann WRITE TRANSACTIONAL_ID job-10001", "bob WRITE TRANSACTIONAL_ID job-10002");

        assertThat(proposed()).containsExactly("User:ann [WRITE] job-10001", "User:bob [WRITE] job-10002");
    }

    @Test
    void aPrefixCoversTheGroupsOfEarlierRunsButNoOtherGroupThatExists() {
        saw(Cover.NONE, "ann READ GROUP billing-20270110");
        groups.add("billing-20270109");
        assertThat(proposed()).containsExactly("User:ann [READ] billing-…");

        groups.add("billing-monthly");
        assertThat(proposed()).containsExactly("User:ann [READ] billing-20270110");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ann READ GROUP 0b1f3c52-9d1e-4c57-8a0e-1f2a3b4c5d6e",
                "ann READ GROUP c0b1f3c529d1e4c578a0e1f2a3b4c5d6e",
                "ann WRITE TOPIC logs-2027.01.10",
                "ann ALTER CLUSTER kafka-cluster"
            })
    void aGeneratedNameWithoutAPrefixAndTheRightToGrantAreMarked(String use) {
        saw(Cover.NONE, use);

        assertThat(new Proposal(rights, Map.of(), acls).acls().keySet())
                .singleElement()
                .matches(target -> !target.isPrefix() && !target.review().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"User:ann, 10.0.0.9, job-20270110", "User:bob, *, job-20270110", "User:ann, *, job-…"})
    void aPrefixCoversNoNameThatAnAclKeepsForAnotherHostOrPrincipal(String principal, String host, String target) {
        saw(Cover.NONE, "ann READ GROUP job-20270110");
        acls.add(new AclBinding(
                new ResourcePattern(ResourceType.GROUP, "job-secret", PatternType.LITERAL),
                new AccessControlEntry(principal, host, AclOperation.READ, AclPermissionType.ALLOW)));

        assertThat(proposed()).containsExactly("User:ann [READ] " + target);
    }

    @Test
    void aNameThatStateApplyWouldRefuseIsOnlyAComment() {
        saw(Cover.NONE, "ann READ GROUP pad ", "ann DESCRIBE TOPIC no/name", "ann WRITE TOPIC shop-*");

        assertThat(proposed()).hasSize(3).allMatch(acl -> acl.startsWith("# "));
    }

    @Test
    void whatWouldOpenTheClusterIsOnlyAComment() {
        saw(Cover.NONE, "ANONYMOUS READ TOPIC orders", "ann READ GROUP *", "* READ TOPIC orders");
        saw(Cover.DENIED, "bob READ TOPIC orders");

        assertThat(proposed()).hasSize(4).allMatch(acl -> acl.startsWith("# "));
    }
}
