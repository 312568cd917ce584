package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.change.LiveConfig.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterListenersTest {

    private static final String PLAINTEXT = "PLAINTEXT=PLAINTEXT://10.0.0.2:9092";
    private static final String OLD = "OLD=PLAINTEXT://10.0.0.2:9091";
    private static final String EXT = "EXT=SSL://10.0.0.2:9094";
    private static final String MOVED = ListenerNode.FILE.replace("10.0.0.2:9092", "10.0.0.7:9092");
    private static final String[] ADD = {
        "cluster.listener.ext.address={host}:{9092+node}",
        "cluster.listener.ext.protocol=SSL",
        "cluster.listener.ext.ssl.keystore.location=/etc/{host}/{node}.pem"
    };
    private static final StoredValues ADDED = StoredValues.NONE.with(Scope.CLUSTER, ReconfigurationRig.map(ADD));

    @TempDir
    Path home;

    private ListenerNode node;

    @BeforeEach
    void start() {
        node = new ListenerNode(home);
    }

    @Test
    void aBrokerThatJoinsExpandsTheListenerAndStoresItInKafkasKeys() {
        node.start(ADDED);

        assertThat(node.listeners()).containsOnly(PLAINTEXT, OLD, EXT);
        assertThat(node.rig.stored().node())
                .containsEntry("listeners", "PLAINTEXT://10.0.0.2:9092,OLD://10.0.0.2:9091,EXT://10.0.0.2:9094")
                .containsEntry(ListenerNode.STORE, "/etc/10.0.0.2/2.pem");
        assertThat(node.rig.values.notApplied()).isEmpty();
    }

    @Test
    void aChangeIsOneLineAndOneCommitAndItsUndoLeavesNothing() {
        Outcome added = node.shell(ADD);

        assertThat(node.rig.journal.entries()).hasSize(1);
        assertThat(node.transport.calls).hasSize(2).endsWith("commit");

        node.undo(added);
        assertThat(node.rig.stored()).isEqualTo(StoredValues.NONE);
    }

    @Test
    void anUndoDoesNotPartTheBoundAddressFromALaterAdvertisedOne() {
        node.start(ADDED);
        Outcome moved = node.shell("cluster.listener.ext.address={host}:9095");
        Outcome advertised = node.shell("cluster.listener.ext.advertised=b{node}:9095");

        assertThat(node.undo(moved).error().message()).contains("cluster.listener.ext.advertised was changed since");

        node.undo(advertised);
        node.undo(moved);
        assertThat(node.listeners()).contains(EXT);
    }

    @Test
    void theCopiesDoNotBringBackAListenerThatWasRemovedWhileTheBrokerWasDown() {
        node.start(ADDED);

        node.start(new StoredValues(Map.of(), node.rig.stored().node()));

        assertThat(node.transport.calls).isEmpty();
        assertThat(node.rig.stored()).isEqualTo(StoredValues.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"b2.example.com", "[fd00::2]"})
    void theHostFollowsTheInterBrokerListener(String host) {
        node.start(ADDED);

        node.reload("advertised.listeners=PLAINTEXT://" + host + ":9092");

        assertThat(node.listeners()).contains("EXT=SSL://" + host + ":9094");
    }

    @Test
    void aHostCannotLeaveTheFolderOfAStore() {
        node.start(ADDED);

        assertThat(node.shell("node.listener.plaintext=PLAINTEXT://10.0.0.2:9092 advertised=..:9092")
                        .error()
                        .message())
                .contains("{host}=.. must be a host name");
    }

    @Test
    void itCanBecomeTheInterBrokerListenerAndStillFollowsTheFile() {
        node.start(ADDED);
        node.shell("inter.broker.listener.name=EXT");
        node.shell("cluster.listener.plaintext.address=removed");

        node.restart(MOVED);

        assertThat(node.listeners()).containsOnly(OLD, "EXT=SSL://10.0.0.7:9094");
    }

    @Test
    void aWholeListMayRepeatItButNotChangeItAndDoesNotKeepIt() {
        Outcome added = node.shell(ADD);

        assertThat(node.admin("listeners=PLAINTEXT://10.0.0.2:9092").error().message())
                .contains("listener=EXT belongs to the cluster");

        node.admin("listeners=PLAINTEXT://10.0.0.2:9092,EXT://10.0.0.2:9094");
        assertThat(node.listeners()).containsOnly(PLAINTEXT, EXT);

        node.undo(added);
        assertThat(node.listeners()).containsOnly(PLAINTEXT);
    }

    @Test
    void aToolThatDeletesTheCopiesChangesNothing() {
        node.start(ADDED);
        StoredValues before = node.rig.stored();
        node.transport.calls.clear();

        node.admin("-listeners", "-" + ListenerNode.MAP, "-" + ListenerNode.STORE);

        assertThat(node.rig.stored()).isEqualTo(before);
        assertThat(node.transport.calls).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-node.listeners.copied", "node.listeners.copied=x"})
    void theNoteOfTheCopiesCannotBeChangedAlone(String assignment) {
        node.start(ADDED);

        assertThat(node.admin(assignment).error().message()).contains("delete it together with", "listeners");
    }

    @Test
    void aStartSaysThatItHasReopenedWhatAnOlderReleaseHadRemoved() {
        node.start(ADDED);

        node.start(node.rig.stored().with(Scope.NODE, ReconfigurationRig.map("-listeners")));

        assertThat(node.warnings()).singleElement().asString().contains("listener=EXT had been changed or removed");
    }

    @Test
    void theNodesOwnSettingOverridesTheClustersUntilItIsUndone() {
        node.start(ADDED);
        Outcome own = node.shell(ListenerNode.STORE + "=/own.pem");

        node.shell("cluster.listener.ext.ssl.keystore.location=/new.pem");
        assertThat(node.transport.has).containsEntry(ListenerNode.STORE, "/own.pem");

        node.undo(own);
        assertThat(node.transport.has).containsEntry(ListenerNode.STORE, "/new.pem");
    }

    @ParameterizedTest
    @CsvSource({
        "ext.address={hots}:1, unknown placeholder",
        "ext.address={host}:{65535+node}, with a port from 0 to 65535",
        "ext.address={host}:9091, shares port=9091 with listener=OLD",
        "ext.advertised=${dir:/etc:hostname}:1, must not refer to a config provider",
        "ext.sasl.enabled.mechanisms=${dir:/etc:hostname}, must not refer to a config provider",
        "ext.max.connections={node}, takes no placeholder",
        "ext.ssl.key.password=swordfish, must not hold a password",
        "ext.plain.sasl.jaas.config=Plain required user_a=\"swordfish\";, must not hold a password",
        "ext.num.io.threads=1, Cannot update",
        "ext.adress=a:1, is not known",
        "other.max.connections=1, has no effect",
        "EXT.address=a:1, in lower case",
        "controller.address=a:1, is a controller listener"
    })
    void refusesWhatABrokerCouldNotOrMustNotUse(String assignment, String reason) throws IOException {
        node.start(ADDED);

        assertThat(node.shell("cluster.listener." + assignment).error().message())
                .contains(reason)
                .doesNotContain("swordfish");
        assertThat(Files.readString(home.resolve("changes.jsonl"))).doesNotContain("swordfish");
    }

    @Test
    void aReferenceToAPasswordIsCopiedUnresolvedAndCanBeUndone() throws IOException {
        Files.writeString(home.resolve("pw"), "swordfish");
        String jaas = "Plain required user_a=\"${dir:" + home + ":pw}\";";
        node.start(ADDED);
        node.shell("cluster.listener.ext.plain.sasl.jaas.config=" + jaas);

        node.undo(node.shell("-cluster.listener.ext.plain.sasl.jaas.config"));

        assertThat(node.rig.stored().node()).containsEntry(ListenerNode.JAAS, jaas);
        assertThat(Files.readString(home.resolve("changes.jsonl"))).doesNotContain("swordfish", "user_a");
    }

    @Test
    void aReferenceIsResolvedAgainAndItsMissingFileBlocksNoOtherChange() throws IOException {
        String reference = "cluster.listener.ext.plain.sasl.jaas.config=${dir:" + home + ":jaas}";
        Files.writeString(home.resolve("jaas"), "with eve");
        node.start(ADDED.with(Scope.CLUSTER, ReconfigurationRig.map(reference)));

        Files.writeString(home.resolve("jaas"), "without eve");
        node.rig.values.lookUpClusterListeners();
        Files.delete(home.resolve("jaas"));
        node.shell("log.retention.hours=1");

        assertThat(node.transport.has)
                .containsEntry(ListenerNode.JAAS, "without eve")
                .containsEntry("log.retention.hours", "1");
        assertThat(node.warnings()).singleElement().asString().contains(ListenerNode.JAAS, "cannot be resolved");
        assertThat(node.shell(reference).error().message()).contains("cannot be resolved");
    }

    @Test
    void aBrokerThatJoinsWithARemovedInterBrokerListenerIsToldTheWayOut() {
        node.start(ADDED.with(Scope.CLUSTER, Map.of("cluster.listener.plaintext.address", "removed")));
        assertThat(node.warnings()).singleElement().asString().contains("config:set inter.broker.listener.name=");

        node.shell("inter.broker.listener.name=EXT");

        assertThat(node.listeners()).containsOnly(OLD, EXT);
        assertThat(node.warnings()).isEmpty();
    }

    @Test
    void copiesThatCannotBeStoredAreReportedAndTriedAgain() {
        node.rig.seen(ADDED);
        node.rig.respond(new ApiError(Errors.POLICY_VIOLATION, "not today"));
        node.rig.passes(ListenerCopier.FIRST_PAUSE_MS);
        node.rig.respond(new ApiError(Errors.POLICY_VIOLATION, "not today"));

        assertThat(node.listeners()).contains(EXT);
        assertThat(node.warnings()).singleElement().asString().contains("not today");

        node.rig.ownStores.clear();
        node.rig.passes(2 * ListenerCopier.FIRST_PAUSE_MS);
        node.storeWhatIsSent();
        assertThat(node.warnings()).isEmpty();
    }

    @Test
    void aRehearsalStaysPreparedUntilItIsReleased() {
        CompletableFuture<ApiError> release = new CompletableFuture<>();
        Proposal dryRun = new Proposal("", "node", Scope.CLUSTER, ReconfigurationRig.map(ADD), true);

        node.rig.reconfiguration.propose(PendingChange.rehearsal(dryRun, () -> release, new CompletableFuture<>()));
        assertThat(node.transport.calls).singleElement().asString().startsWith("prepare");

        release.complete(ApiError.NONE);
        assertThat(node.transport.calls).endsWith("undo");
        assertThat(node.rig.journal.entries()).isEmpty();
    }

    @Test
    void itKeepsItsPortFromAListenerThatTheFileGains() {
        String[] edit = {ListenerNode.FILE + ",MINE://10.0.0.2:9094", ListenerNode.PROTOCOLS + ",MINE:PLAINTEXT"};
        node.start(ADDED);

        node.restart(edit);
        node.restart(edit);

        assertThat(node.listeners()).containsOnly(PLAINTEXT, OLD, EXT);
        assertThat(node.warnings())
                .singleElement()
                .asString()
                .contains("listener=MINE cannot be applied", "shares port=9094 with listener=EXT");
        assertThat(node.rig.values.notApplied()).isEmpty();

        node.reload(ListenerNode.FILE + ",MINE://10.0.0.2:9095", edit[1]);
        assertThat(node.listeners()).contains(EXT, "MINE=PLAINTEXT://10.0.0.2:9095");
        assertThat(node.warnings()).isEmpty();
    }

    @Test
    void itYieldsItsPortToTheInterBrokerListener() {
        node.start(ADDED);

        node.restart(ListenerNode.FILE.replace(":9092", ":9094"));

        assertThat(node.listeners()).containsOnly("PLAINTEXT=PLAINTEXT://10.0.0.2:9094", OLD);
    }

    @Test
    void aChangeAndItsRehearsalHaveTheWarningsOfTheParts() {
        node.transport.warnings = List.of("in doubt");
        CompletableFuture<Outcome> rehearsed = new CompletableFuture<>();
        Proposal dryRun = new Proposal("", "node", Scope.CLUSTER, ReconfigurationRig.map(ADD), true);

        node.rig.soon(() -> node.rig.reconfiguration.propose(
                PendingChange.rehearsal(dryRun, () -> CompletableFuture.completedFuture(ApiError.NONE), rehearsed)));

        assertThat(rehearsed)
                .isCompletedWithValueMatching(ended -> ended.warnings().equals(List.of("in doubt")));
        assertThat(node.shell(ADD).warnings()).containsExactly("in doubt");
    }
}
