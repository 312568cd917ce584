package io.gregor.plugins.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.rollout.Candidate;
import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.internal.rollout.RolloutTerms;
import io.gregor.plugins.internal.FakeFramework;
import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.shared.properties.PluginFiles;
import io.gregor.testkit.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginRolloutsTest {
    private static final String NAME = "com.example";
    private static final RolloutTerms TERMS = new RolloutTerms("alice", 1, 1, 2, Set.of(), false, true, false);

    @TempDir
    Path home;

    private FakeFramework framework;
    private PluginRollouts rollouts;

    @BeforeEach
    void start() throws IOException {
        framework = new FakeFramework(home);
        rollouts = new PluginRollouts(
                framework.deployment,
                new Trials(framework.deployment),
                (task, dropped) -> task.run(),
                home.resolve("copies"),
                home.resolve("rolled-out"));
    }

    @Test
    void removalRenamesAllVersionsAndRevivesNone() throws IOException {
        framework.deployment.changed(framework.jar(framework.next(NAME)));
        framework.deployment.changed(framework.jar(framework.next(NAME)));
        Change removal = rollouts.read(Map.of(RolloutKind.REMOVAL, NAME));
        Change live = rollouts.read(Map.of(RolloutKind.PLUGIN, NAME));
        assertThat(rollouts.local().copy(NAME, live.value(Change.DIGEST)))
                .map(Change::title)
                .contains(live.title());
        framework.journal.clear();

        rollouts.prepare(removal, TERMS).keep();

        assertThat(home.toFile().list())
                .containsOnly("copies", "rolled-out", "serving.json", "1.jar.1.removed", "2.jar.1.removed");
        assertThat(framework.journal).hasSize(1);
        assertThat(framework.deployment.serving(NAME)).isNull();
    }

    @Test
    void anUndoFindsTheRolloutBeforeTheLastOneAlsoAfterARepetitionOrARemoval() throws IOException {
        RolledOutPlugins history = new RolledOutPlugins(home.resolve("rolled-out"));
        Path first = framework.jar(framework.next(NAME));
        Path second = framework.jar(framework.next(NAME + ".other"));
        history.add(NAME, first);
        assertThatThrownBy(() -> rollouts.read(Map.of(RolloutKind.UNDO, NAME)))
                .hasMessageContaining("plugin:remove " + NAME + " --cluster");

        history.add(NAME, second);
        history.add(NAME, second);
        assertThat(rollouts.read(Map.of(RolloutKind.UNDO, NAME)))
                .isEqualTo(rollouts.read(Map.of(RolloutKind.PLUGIN, first.toString()))
                        .with(Change.WITHDRAWN, PluginFiles.digest(second)));

        history.add(NAME, null);
        history.add(NAME, null);
        assertThat(history.previous(NAME).orElseThrow()).hasSameBinaryContentAs(second);
        history.add(NAME, first);
        assertThat(history.previous(NAME)).isEmpty();
    }

    @Test
    void aRolloutThatCannotBeStoredDeletesNoEarlierOne() throws IOException {
        RolledOutPlugins history = new RolledOutPlugins(home.resolve("rolled-out"));
        Path first = framework.jar(framework.next(NAME));
        Path second = framework.jar(framework.next(NAME + ".other"));
        history.add(NAME, first);
        history.add(NAME, second);

        history.add(NAME, home.resolve("unreadable.jar"));

        assertThat(history.previous(NAME).orElseThrow()).hasSameBinaryContentAs(first);
        history.add(NAME, null);
        assertThat(history.previous(NAME).orElseThrow()).hasSameBinaryContentAs(second);
    }

    @Test
    void aNodeThatHasMissedRolloutsLeavesTheUndoToAnother() throws IOException {
        Path jar = framework.jar(framework.next(NAME));
        new RolledOutPlugins(home.resolve("rolled-out")).add(NAME, jar);
        Change removal = PluginContent.removal(NAME);
        rollouts.prepare(removal, TERMS).keep();
        assertThat(rollouts.read(Map.of(RolloutKind.UNDO, NAME)).title()).startsWith(NAME);

        rollouts.local().install(List.of(removal));

        assertThatThrownBy(() -> rollouts.read(Map.of(RolloutKind.UNDO, NAME)))
                .hasMessageContaining("run plugin:undo on another");
    }

    @Test
    void theUndoOfARemovalBringsBackWhatWasDeployedByHandUnlessALaterRolloutHasCome() throws IOException {
        framework.deployment.changed(framework.jar(framework.next(NAME)));
        Change served = rollouts.read(Map.of(RolloutKind.PLUGIN, NAME));
        Candidate removal = rollouts.prepare(PluginContent.removal(NAME), TERMS);
        removal.keep();
        Map<String, String> notes = new HashMap<>(removal.notes());
        notes.put(EntryContext.UNDONE_ROLLOUT, "abc");

        assertThat(rollouts.read(notes).content())
                .containsAllEntriesOf(served.content())
                .containsEntry(EntryContext.UNDONE_ROLLOUT, "abc");

        new RolledOutPlugins(home.resolve("rolled-out")).add(NAME, framework.jar(framework.next(NAME)));
        assertThatThrownBy(() -> rollouts.read(notes)).hasMessageContaining("again since");
    }

    @Test
    void onlyTheLastReplacedVersionsAreKeptAndADamagedOneIsNotUsed() throws IOException {
        ReplacedPlugins replaced = new ReplacedPlugins(home.resolve("rolled-out"));
        List<String> digests = new ArrayList<>();
        for (int i = 0; i <= ReplacedPlugins.KEPT; i++) {
            digests.add(replaced.add(NAME, "a.jar", Files.writeString(home.resolve("a.jar"), "version " + i)));
        }

        assertThat(replaced.find(NAME, digests.get(0))).isEmpty();
        Files.writeString(replaced.find(NAME, digests.get(1)).orElseThrow(), "damaged");
        assertThat(replaced.find(NAME, digests.get(1))).isEmpty();
    }

    @Test
    void noDigestOfACfgFileTellsItsValuesAndTheUndoBringsBackWhatWasWrittenByHand() throws IOException {
        Path deployed = Folders.protect(Files.writeString(
                PluginFolder.createDeploy(home.resolve("deploy")).resolve("a.cfg"), "key=old"));
        Path next = Folders.protect(
                Files.writeString(Files.createDirectory(home.resolve("new")).resolve("a.cfg"), "key=new"));
        Folders.protect(next.getParent());
        assertThatThrownBy(() -> rollouts.read(Map.of(RolloutKind.PLUGIN, next.toString())))
                .hasMessageContaining("no plugin reads file=a.cfg");
        Map<String, String> withPlugin =
                Map.of(RolloutKind.PLUGIN, next + RolloutKind.SEPARATOR + framework.jar(framework.next(NAME)));
        Change change = rollouts.read(withPlugin).all().get(0);
        assertThat(rollouts.read(withPlugin).all().get(0).value(Change.DIGEST))
                .isNotEqualTo(change.value(Change.DIGEST));
        String guessed = PluginFiles.digest(deployed);

        Candidate rollout = rollouts.prepare(change, TERMS);
        rollout.keep();

        assertThat(deployed).hasContent("key=new");
        assertThat(rollouts.read(withPlugin).all().get(0))
                .as("the same values keep their digest")
                .isEqualTo(change);
        assertThat(rollout.notes().values()).doesNotContain(guessed, PluginFiles.digest(next));
        Map<String, String> notes = new HashMap<>(rollout.notes());
        notes.put(EntryContext.UNDONE_ROLLOUT, "abc");
        rollouts.prepare(rollouts.read(notes), TERMS).keep();
        assertThat(deployed).hasContent("key=old");
    }

    @Test
    void aFileThatLacksTheDigestOfItsRolloutOrComesTwiceIsRefused() throws IOException {
        Change change = rollouts.read(
                Map.of(RolloutKind.PLUGIN, framework.jar(framework.next(NAME)).toString()));

        assertThatThrownBy(() -> rollouts.local().check(change.with(Change.DIGEST, "0")))
                .hasMessageContaining("does not have the digest");
        assertThatThrownBy(() -> rollouts.prepare(Change.of(List.of(change, change)), TERMS))
                .hasMessageContaining("hold the same plugin");
    }

    @Test
    void removalOfAMistypedNameIsRefused() {
        assertThatThrownBy(() -> rollouts.read(Map.of(RolloutKind.REMOVAL, NAME)))
                .hasMessageContaining("no plugin on this node");
    }

    @Test
    void eachJarOfAReceivedFolderIsChecked() throws IOException {
        String jar = Base64.getEncoder().encodeToString(Files.readAllBytes(framework.jar(framework.next(NAME))));
        framework.parts.intake().add(copy -> {
            throw new RefusedChangeException("it is not signed", "sign it");
        });

        assertRefused(Map.of("file", "rules", "/libs/a.jar", jar), "jar=libs/a.jar: it is not signed");
    }

    @Test
    void nothingIsWrittenOutsideTheFolder() {
        assertRefused(Map.of("file", "rules", "/../../a.jar", ""), "outside its folder");
        assertRefused(Map.of("file", "..", "/a.jar", ""), "would not be deployed");
        assertRefused(Map.of("file", "rules.removed", "/a.jar", ""), "would not be deployed");
    }

    private void assertRefused(Map<String, String> content, String reason) {
        assertThatThrownBy(() -> rollouts.prepare(new Change(RolloutKind.PLUGIN, "rules", content), TERMS))
                .hasMessageContaining(reason);
        assertThat(home.resolve("copies")).isEmptyDirectory();
    }
}
