package io.gregor.authorization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.dispatch.Enforcement;
import io.gregor.internal.dispatch.Enforcement.Mode;
import io.gregor.internal.outcome.UsedRights.Memory;
import io.gregor.internal.outcome.UsedRights.Use;
import io.gregor.shared.security.AclDecisions;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.junit.jupiter.api.Test;

class ForesightTest {

    private static final long NOW_MS = 1_000_000;
    private static final AuthorizerKeys NONE = new AuthorizerKeys("", List.of(), false);

    private final List<AclBinding> acls = new ArrayList<>();
    private final List<Use> uses = new ArrayList<>(List.of(
            use("User:node", AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME, NOW_MS)));

    private long fullMs;

    private static Use use(String principal, AclOperation operation, ResourceType type, String name, long lastMs) {
        return new Use(principal, operation, type, name, "10.0.0.1", 0, lastMs);
    }

    private static AuthorizerKeys keys(boolean isOpenWithoutAcls, String... superUsers) {
        return new AuthorizerKeys(StandardAuthorizer.class.getName(), List.of(superUsers), isOpenWithoutAcls);
    }

    private void allow(String principal, AclOperation operation, ResourceType type, String name) {
        acls.add(new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW)));
    }

    private List<String> losses(Mode mode, AuthorizerKeys before, AuthorizerKeys after) {
        return new Foresight(
                        new Enforcement(mode, before),
                        new AclDecisions(acls, before).authorizer(),
                        after,
                        List.of(new Memory(1, fullMs, uses)),
                        NOW_MS)
                .losses();
    }

    @Test
    void aUseThatNoAclAllowsIsALoss() {
        uses.add(use("User:ann", AclOperation.WRITE, ResourceType.TOPIC, "orders", 0));
        uses.add(use("User:ann", AclOperation.DESCRIBE, ResourceType.TOPIC, "orders", 0));
        uses.add(use("User:bob", AclOperation.CREATE, ResourceType.TOPIC, "bills", 0));
        allow("User:bob", AclOperation.CREATE, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
        String loss = "it cuts off principal=User:ann, which uses WRITE on topic=orders, from 10.0.0.1";

        assertThat(losses(Mode.OBSERVING, NONE, keys(false, "User:node"))).containsExactly(loss);
        assertThat(losses(Mode.ENFORCING, keys(true, "User:node"), keys(false, "User:node")))
                .containsExactly(loss);
        assertThat(losses(Mode.ENFORCING, keys(false, "User:node", "User:old"), keys(false, "User:node")))
                .as("it is denied already")
                .isEmpty();
    }

    @Test
    void theFurtherNamesNeedAPrefixAFullMemoryIsALossAndAListingIsNone() {
        uses.add(use("User:ann", AclOperation.DESCRIBE, ResourceType.TOPIC, "*", 0));
        uses.add(use("User:*", AclOperation.DESCRIBE, ResourceType.TOPIC, "orders", 0));
        uses.add(use("User:big", AclOperation.WRITE, ResourceType.TOPIC, "shop-1*", 0));
        assertThat(losses(Mode.OBSERVING, NONE, keys(false, "User:node")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("principal=User:*"),
                        line -> assertThat(line).contains("WRITE on topic=shop-1*"));

        acls.add(new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "shop-", PatternType.PREFIXED),
                new AccessControlEntry("User:big", "*", AclOperation.WRITE, AclPermissionType.ALLOW)));
        fullMs = NOW_MS;
        assertThat(losses(Mode.OBSERVING, NONE, keys(false, "User:node")))
                .hasSize(2)
                .last()
                .asString()
                .contains("no room for all uses");
    }

    @Test
    void theNodesMustStaySuperUsersUnlessTheyGoByAclsAlready() {
        allow("User:node", AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
        uses.add(use("User:ANONYMOUS", AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME, 0));

        assertThatThrownBy(() -> losses(Mode.OBSERVING, NONE, keys(false, "User:admin")))
                .hasMessageContaining("super.users lacks principal=User:node");
        assertThatThrownBy(() -> losses(Mode.ENFORCING, keys(false, "User:node"), keys(false)))
                .hasMessageContaining("super.users lacks principal=User:node");
        assertThatThrownBy(() -> losses(Mode.OPEN, NONE, keys(false))).hasMessageContaining("super.users is empty");
        assertThat(losses(Mode.ENFORCING, keys(false, "User:admin"), keys(false)))
                .isEmpty();
    }

    @Test
    void whatOpensTheNodeAndWhatItCannotForeseeIsALoss() {
        AuthorizerKeys closed = keys(false, "User:node");

        assertThat(losses(Mode.ENFORCING, closed, NONE))
                .singleElement()
                .asString()
                .contains("everything to everyone");
        assertThat(losses(Mode.ENFORCING, closed, keys(true, "User:node", "User:ann")))
                .hasSize(2);
        assertThat(losses(Mode.OPEN, NONE, closed)).singleElement().asString().contains("acl:observe");
        assertThat(losses(Mode.OBSERVING, NONE, new AuthorizerKeys("a.B", List.of(), false)))
                .singleElement()
                .asString()
                .contains("cannot foresee");
    }
}
