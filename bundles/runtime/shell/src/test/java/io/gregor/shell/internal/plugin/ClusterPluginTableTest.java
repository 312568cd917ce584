package io.gregor.shell.internal.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.node.Role;
import io.gregor.internal.rollout.ClusterPlugins.Entry;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.internal.rollout.Standing;
import io.gregor.internal.rollout.Standing.Kind;
import io.gregor.shared.payload.JsonPayload;
import io.gregor.shell.internal.plugin.PluginReport.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ClusterPluginTableTest {
    private final List<ClusterNode> nodes = new ArrayList<>();
    private final Map<Integer, PluginReport> reports = new TreeMap<>();
    private final Map<Integer, String> silent = new TreeMap<>();

    @Test
    void eachBrokerSaysWhyItDiffersFromTheRecord() {
        records(entry("a", "d", Kind.CHANGED, "3.0", "by hand"), entry("a.cfg", "s", Kind.SAME, "", ""));
        records(entry("a", "d", Kind.SAME, "2.0", ""), entry("a.cfg", "s", Kind.FAILED, "", "refused"));
        records(entry("a", "d", Kind.SKIPPED, "1.0", "skipped"), entry("a.cfg", "s", Kind.MISSING, "", "not yet"));

        assertThat(lines())
                .containsExactly(
                        "a 1 2.0 r-d 3.0 by-hand by hand",
                        "a 2 2.0 r-d 2.0 same",
                        "a 3 2.0 r-d 1.0 skipped skipped",
                        "a.cfg 1 values r-s values same",
                        "a.cfg 2 values r-s ? failed refused",
                        "a.cfg 3 values r-s ? missing not yet");
    }

    @Test
    void aBrokerWithAnotherRecordOrWithNoneIsNotTheSame() {
        records(entry("a", "new", Kind.SAME, "2.0", ""));
        records(entry("a", "old", Kind.SAME, "1.0", ""));
        records();

        assertThat(table().table().texts("STATE")).containsExactly("same", "differs", "unknown");
    }

    @Test
    void aRemovalIsShownOnlyWhileABrokerDiffers() {
        Entry gone = entry("gone", RolloutKind.REMOVAL, Kind.SAME, "", "");
        records(gone, entry("back", RolloutKind.REMOVAL, Kind.SAME, "", ""));
        records(gone, entry("back", RolloutKind.REMOVAL, Kind.RESTORED, "1.0", "it is back"));

        assertThat(table().table().texts("NAME")).containsExactly("back", "back");
        assertThat(table().table().texts("RECORD")).containsOnly("removed");
    }

    @Test
    void whatNoRolloutHasBroughtIsComparedByContentWithTheOtherBrokers() {
        add(new PluginReport(
                List.of(), Map.of("a", new Version("1.0", "aa"), "b", new Version("1.0", "cc")), Map.of(), Map.of()));
        add(new PluginReport(List.of(), Map.of("a", new Version("1.0", "aa")), Map.of("b", "it throws"), Map.of()));
        add(new PluginReport(List.of(), Map.of("a", new Version("1.0", "bb")), Map.of(), Map.of()));

        assertThat(lines())
                .containsExactly(
                        "a 1 - - 1.0 same",
                        "a 2 - - 1.0 same",
                        "a 3 - - 1.0 by-hand no rollout has brought it; sha256:bb does not serve on broker=1,2",
                        "b 1 - - 1.0 by-hand no rollout has brought it; sha256:cc does not serve on broker=2,3",
                        "b 2 - - - failed it throws",
                        "b 3 - - - missing no rollout has brought it");
    }

    @Test
    void brokersWithoutAnAnswerAreNamed() {
        records(entry("a", "d", Kind.SAME, "1.0", ""));
        nodes.add(new ClusterNode(2, Set.of(Role.BROKER), false, true, false));
        nodes.add(new ClusterNode(3, Set.of(Role.BROKER), false, false, false));
        silent.put(2, "no response");

        assertThat(lines())
                .containsExactly(
                        "a 1 1.0 r-d 1.0 same",
                        "a 2 1.0 r-d ? unknown it cannot be asked",
                        "",
                        "broker=2 cannot be asked: no response",
                        "broker=3 is not a node of Gregor, and has no plugins");
    }

    private static Entry entry(String subject, String digest, Kind kind, String version, String reason) {
        return new Entry(subject, digest, "r-" + digest, new Standing(kind, version, reason));
    }

    private void records(Entry... entries) {
        add(new PluginReport(List.of(entries), Map.of(), Map.of(), Map.of()));
    }

    private void add(PluginReport report) {
        int id = nodes.size() + 1;
        nodes.add(new ClusterNode(id, Set.of(Role.BROKER), id == 1, true, false));
        reports.put(id, JsonPayload.read(JsonPayload.write(report), PluginReport.class));
    }

    private ClusterPluginTable table() {
        return new ClusterPluginTable(nodes, reports, silent);
    }

    private List<String> lines() {
        return table().table()
                .text()
                .lines()
                .skip(1)
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }
}
