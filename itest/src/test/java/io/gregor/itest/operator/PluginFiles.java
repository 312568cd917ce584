package io.gregor.itest.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.operator.plugin.Build;
import io.gregor.itest.operator.plugin.Build.Kind;
import io.gregor.testkit.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adds, overwrites and removes the plugins, libraries and configurations in {@code deploy/}, and knows what is there. */
final class PluginFiles {
    /** Stands for the word of a file that the node or the plugin must refuse. */
    static final String REFUSED = "";

    private final Site site;
    private final Dice dice;
    private final Map<Node, Folder> folders = new HashMap<>();
    private final Map<String, Build> byVersion = new HashMap<>();
    private int serial;

    /**
     * The content of a node's {@code deploy/}.
     *
     * @param builds by the name of the file
     * @param words by PID
     * @param history all steps that have changed it
     * @param seen the builds that were there while the node ran
     */
    record Folder(Map<String, Build> builds, Map<String, String> words, List<String> history, Set<Build> seen) {
        Folder copy() {
            return new Folder(
                    new TreeMap<>(builds), new TreeMap<>(words), new ArrayList<>(history), new HashSet<>(seen));
        }
    }

    private interface Content {
        byte[] bytes() throws IOException;
    }

    PluginFiles(Site site, Dice dice) {
        this.site = site;
        this.dice = dice;
    }

    Dice dice() {
        return dice;
    }

    Folder of(Node node) {
        return folders.computeIfAbsent(
                node, first -> new Folder(new TreeMap<>(), new TreeMap<>(), new ArrayList<>(), new HashSet<>()));
    }

    /** Returns what takes the model of this node's folder back to the present. */
    Runnable archive(Node node) {
        Folder archived = of(node).copy();
        return () -> folders.put(node, archived.copy());
    }

    /** Whether several versions of one name have come while the node was down. */
    boolean hasUnseenRivals(Node node) {
        List<String> unseen = of(node).builds().values().stream()
                .filter(build -> !of(node).seen().contains(build))
                .map(Build::name)
                .toList();
        return Set.copyOf(unseen).size() < unseen.size();
    }

    /** Any build of this run, also one whose file is gone. */
    Build built(String version) {
        return byVersion.get(version);
    }

    List<Step> steps() {
        return List.of(
                Step.anytime(
                        "copy a plugin", 24, node -> copy(node, dice.pick(Build.PLUGINS.subList(0, 2)), kindFor(node))),
                Step.anytime(
                        "copy a library",
                        14,
                        node -> copy(node, Build.LIBRARY, dice.pick(List.of(Kind.LIBRARY_1, Kind.LIBRARY_2)))),
                Step.anytime("save a source file", 1, node -> copy(node, Build.SOURCE, Kind.PLAIN)),
                Step.anytime("delete a plugin or library", 12, node -> deleteOne(node, of(node).builds(), "")),
                Step.live("plugin:remove", 8, this::remove),
                Step.anytime(
                        "save a .cfg", 10, node -> configure(node, "word=w" + (serial + 1), "600", "w" + (serial + 1))),
                Step.anytime(
                        "save a .cfg that the plugin refuses", 3, node -> configure(node, "word=fail", "600", REFUSED)),
                Step.anytime("save a malformed .cfg", 1, node -> configure(node, "word", "600", REFUSED)),
                Step.anytime("save a .cfg that all can write", 1, node -> configure(node, "word=open", "666", REFUSED)),
                Step.anytime("delete a .cfg", 5, node -> deleteOne(node, of(node).words(), ".cfg")));
    }

    /** Authors often build against the latest library, which a later step may then take from under their plugin. */
    private Kind kindFor(Node node) {
        return of(node).builds().values().stream()
                .filter(build -> build.name().equals(Build.LIBRARY))
                .max(Comparator.comparingInt(Build::serial))
                .filter(latest -> dice.oneIn(2))
                .map(Build::kind)
                .orElseGet(() -> dice.pick(List.of(Kind.values())));
    }

    private void copy(Node node, String name, Kind kind) {
        Build build = new Build(name, kind, serial + 1);
        String file = name + (name.equals(Build.SOURCE) ? ".java" : "-" + dice.pick(List.of("a", "b", "c")) + ".jar");
        install(node, file, "644", build::bytes);
        site.script().remark(kind + " " + build.version());
        of(node).builds().put(file, build);
        byVersion.put(build.version(), build);
    }

    private void configure(Node node, String line, String mode, String word) {
        String pid = dice.pick(Build.PLUGINS);
        install(node, pid + ".cfg", mode, () -> line.getBytes(UTF_8));
        site.script().remark(line);
        of(node).words().put(pid, word);
    }

    /** Keeps the original beside the homes, so that the script can be run again. */
    private void install(Node node, String file, String mode, Content content) {
        String original = "files/" + ++serial + "-" + file;
        note(node, "install -m %s %s %s/deploy/%s".formatted(mode, original, node, file));
        try {
            Files.createDirectories(node.home().resolveSibling("files"));
            Path part = Files.copy(
                    Files.write(node.home().resolveSibling(original), content.bytes()),
                    node.home().resolve("part"));
            // The node orders new files by their times, whose clock ticks only every few milliseconds.
            Object created = Files.getAttribute(part, "unix:ctime");
            Waits.soon()
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> !created.equals(Files.getAttribute(
                            Files.setAttribute(part, "unix:mode", Integer.parseInt(mode, 8)), "unix:ctime")));
            Files.move(part, Folders.deploy(node.home()).resolve(file), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private void deleteOne(Node node, Map<String, ?> files, String ending) {
        dice.any(files.keySet().stream()).ifPresent(name -> {
            note(node, "rm %s/deploy/%s%s".formatted(node, name, ending));
            assertThat(node.home().resolve("deploy/" + name + ending).toFile().delete())
                    .isTrue();
            files.remove(name);
        });
    }

    private void remove(Node node) {
        dice.any(of(node).builds().keySet().stream()).ifPresent(file -> {
            String command = "plugin:remove " + file + " --force";
            GregorProcess.Finished result = node.shell(command);
            assertThat(result.status()).as(result.output()).isZero();
            of(node).builds().remove(file);
            of(node).history().add(command);
        });
    }

    private void note(Node node, String command) {
        site.script().add(command);
        of(node).history().add(command);
    }
}
