package io.gregor.shell.workbench.securing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.dispatch.Enforcement;
import io.gregor.internal.outcome.UsedRights.Memory;
import io.gregor.internal.outcome.UsedRights.Use;
import io.gregor.shared.peer.Answers;
import io.gregor.shell.internal.access.AccessReports.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class ObservationsTest {
    private final List<Use> uses = new ArrayList<>();
    private final List<Use> denials = new ArrayList<>();
    private final List<AclBinding> acls = new ArrayList<>();

    private static Use write(String address, long timeMs) {
        return new Use("User:ann", AclOperation.WRITE, ResourceType.TOPIC, "orders", address, timeMs, timeMs);
    }

    private void acl(AclPermissionType permission, String host) {
        acls.add(new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:ann", host, AclOperation.WRITE, permission)));
    }

    private List<Observations.Right> rights() {
        Report report = new Report(
                new Enforcement(Enforcement.Mode.OBSERVING, new AuthorizerKeys("", List.of(), false)),
                List.of(new Memory(1, 0, uses)),
                denials);
        return new Observations(
                        new Answers<>(new TreeMap<>(Map.of(1, report)), new TreeMap<>()), acls, Set.of(), _ -> true, 10)
                .rights();
    }

    private List<String> rows() {
        return rights().stream()
                .map(right -> right.cover().word() + " " + right.use().hostText())
                .toList();
    }

    @Test
    void aHostThatNoAclNamesIsShownBesideTheCoveredHostAndIsNotProposed() {
        uses.addAll(List.of(write("10.0.0.2", 1), write("10.0.0.1", 2)));
        assertThat(rows()).containsExactly("no 10.0.0.1");

        acl(AclPermissionType.ALLOW, "10.0.0.1");
        assertThat(rows()).containsExactly("excluded 10.0.0.2", "yes 10.0.0.1");
        assertThat(new Proposal(rights(), Map.of(), acls).acls().keySet())
                .map(Proposal.Target::withheld)
                .singleElement()
                .asString()
                .contains("10.0.0.2");
    }

    @Test
    void onlyAnAclForAllHostsCoversTheFurtherHosts() {
        uses.add(write(Use.FURTHER_HOSTS, 1));
        acl(AclPermissionType.ALLOW, "10.0.0.1");
        assertThat(rows()).containsExactly("excluded further hosts");

        acl(AclPermissionType.ALLOW, "*");
        assertThat(rows()).containsExactly("yes further hosts");
    }

    @Test
    void aUseThatAnAclDeniesIsExcluded() {
        uses.add(write("10.0.0.1", 1));
        acl(AclPermissionType.DENY, "*");

        assertThat(rows()).containsExactly("excluded 10.0.0.1");
    }

    @Test
    void aLaterDenialWinsOverTheEarlierUseOfAnotherHost() {
        uses.add(write("10.0.0.1", 1));
        denials.add(write("10.0.0.2", 2));

        assertThat(rows()).containsExactly("lost 10.0.0.2");

        uses.clear();
        assertThat(rows()).containsExactly("denied 10.0.0.2");
    }

    @Test
    void aHostThatNeverHadTheRightHasLostNothing() {
        acl(AclPermissionType.ALLOW, "10.0.0.1");
        uses.add(write("10.0.0.1", 1));
        denials.add(write("10.0.0.2", 2));

        assertThat(rows()).containsExactly("denied 10.0.0.2", "yes 10.0.0.1");
    }

    @Test
    void aListingIsCoveredInPartAndIsNotProposed() {
        uses.add(new Use("User:ann", AclOperation.DESCRIBE, ResourceType.GROUP, Use.MORE, "10.0.0.1", 1, 1));
        assertThat(rows()).containsExactly("in part 10.0.0.1");
        assertThat(new Proposal(rights(), Map.of(), acls).acls().keySet())
                .singleElement()
                .matches(target -> target.withheld().contains("lists all"));

        acls.add(new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                new AccessControlEntry("User:ann", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW)));
        assertThat(rows()).containsExactly("yes 10.0.0.1");
    }
}
