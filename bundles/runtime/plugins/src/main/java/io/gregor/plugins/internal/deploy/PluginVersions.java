package io.gregor.plugins.internal.deploy;

import io.gregor.internal.plugin.Plugins.State;
import io.gregor.internal.resident.plugins.PluginsState.Mark;
import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All versions of one symbolic name, in order of precedence: the most recently deployed jar first, the bundle of the
 * distribution last. One version serves, and another may be the candidate to replace it. A
 * <em>parked</em> version has started but is passed over, because it waits for the operator. Owned by the deployer thread.
 */
final class PluginVersions {
    /** Latest deployment first. Ties go to the last file name, and then to the file's current content. */
    private static final Comparator<PluginBundle> PRECEDENCE = Comparator.comparing(PluginBundle::isStock)
            .thenComparing(Comparator.comparingLong(PluginBundle::dropOrder).reversed())
            .thenComparing(PluginBundle::file, Comparator.reverseOrder())
            .thenComparing(PluginBundle::isOverwritten);

    private final String name;
    private final List<PluginBundle> inOrder = new ArrayList<>();
    private final List<PluginBundle> parked = new ArrayList<>();

    /** Earlier versions that get one attempt to stand in for the serving one, which lacks its configuration. */
    private final List<PluginBundle> retried = new ArrayList<>();

    private @Nullable PluginBundle serving;
    private @Nullable PluginBundle candidate;

    PluginVersions(String name) {
        this.name = name;
    }

    /** Starts with a bundle of the distribution, which serves until a plugin replaces it. */
    static PluginVersions ofStock(PluginBundle stock) {
        PluginVersions made = new PluginVersions(stock.name());
        made.inOrder.add(stock);
        made.serving = stock;
        return made;
    }

    /** Gives a version the places that it had with the previous deployer. Those listed must come in their order. */
    void restore(PluginBundle one, Set<Mark> marks) {
        if (marks.contains(Mark.LISTED)) {
            inOrder.add(one);
        }
        if (marks.contains(Mark.SERVING)) {
            serving = one;
        }
        if (marks.contains(Mark.CANDIDATE)) {
            candidate = one;
        }
        if (one.state() == State.WAITING && one.bundle() != null && one != serving && one != candidate) {
            parked.add(one);
        }
    }

    /** The bundle of the distribution, if it has one of this name. */
    Optional<PluginBundle> stock() {
        return inOrder.stream().filter(PluginBundle::isStock).findFirst();
    }

    /** Puts another version in the place of the distribution's, whether or not that one serves. */
    void replaceStock(PluginBundle next) {
        inOrder.replaceAll(one -> one.isStock() ? next : one);
        if (serving != null && serving.isStock()) {
            serving = next;
        }
    }

    /** Puts a copy of the serving version in its place. */
    void replaceServing(PluginBundle copy) {
        if (serving != null && serving.isOverwritten()) {
            copy.overwritten();
        }
        inOrder.replaceAll(one -> one == serving ? copy : one);
        serving = copy;
    }

    String name() {
        return name;
    }

    /** Adds a new or overwritten jar. The file's previous version is kept only while it serves. */
    void add(PluginBundle dropped) {
        overwrite(dropped.file());
        inOrder.add(dropped);
        inOrder.sort(PRECEDENCE);
    }

    /** Forgets the versions of an overwritten file, except the serving one. */
    void overwrite(Path file) {
        for (PluginBundle previous : of(file)) {
            if (previous == serving) {
                previous.overwritten();
            } else {
                inOrder.remove(previous);
            }
        }
    }

    /** Forgets all versions of a deleted file. */
    void remove(Path file) {
        of(file).forEach(this::remove);
    }

    /** Forgets a version that is not to serve again. */
    void remove(PluginBundle version) {
        version.fileGone();
        inOrder.remove(version);
    }

    /** The version that should serve: the first that is neither parked nor known to be broken. The serving one yields to one that is retried. */
    Optional<PluginBundle> wanted() {
        List<PluginBundle> usable = inOrder.stream()
                .filter(one -> one.state() != State.BROKEN && !parked.contains(one))
                .toList();
        Optional<PluginBundle> standIn =
                usable.stream().filter(retried::contains).findFirst();
        return usable.stream().findFirst().map(first -> first == serving ? standIn.orElse(first) : first);
    }

    /** Lets those of these versions that are behind the serving one try to stand in for it. */
    void retry(List<PluginBundle> versions) {
        retried.removeIf(one -> versions.contains(one) || !inOrder.contains(one));
        versions.stream().filter(one -> !isAhead(one)).forEach(retried::add);
    }

    boolean isRetried(PluginBundle version) {
        return retried.contains(version);
    }

    /** The versions that could serve in place of this one. */
    Stream<PluginBundle> behind(PluginBundle version) {
        return inOrder.stream().dropWhile(one -> one != version).skip(1).filter(one -> one.state() != State.BROKEN);
    }

    /** Parks the candidate. */
    void park() {
        parked.add(Objects.requireNonNull(candidate));
        retried.remove(candidate);
        candidate = null;
    }

    void unpark(PluginBundle version) {
        parked.remove(version);
    }

    List<PluginBundle> parked() {
        return parked.stream().sorted(PRECEDENCE).toList();
    }

    /** Whether a version is still listed, and comes before the serving one. */
    boolean isAhead(PluginBundle version) {
        return inOrder.stream().takeWhile(one -> one != serving).anyMatch(one -> one == version);
    }

    /** Adds a version that its file no longer holds, behind the one that it holds now. */
    void addOverwritten(PluginBundle previous) {
        previous.overwritten();
        inOrder.add(previous);
        inOrder.sort(PRECEDENCE);
    }

    /** All versions, in order of precedence. */
    List<PluginBundle> inOrder() {
        return List.copyOf(inOrder);
    }

    /** The code of the installed versions, the serving one first. */
    List<PluginCode> installed() {
        return inOrder.stream()
                .sorted(Comparator.comparing(one -> one != serving))
                .filter(one -> !one.isStock())
                .map(PluginBundle::code)
                .filter(Objects::nonNull)
                .toList();
    }

    /** The current and previous versions from one file. */
    List<PluginBundle> of(Path file) {
        return inOrder.stream()
                .filter(one -> !one.isStock() && one.file().equals(file))
                .toList();
    }

    @Nullable
    PluginBundle serving() {
        return serving;
    }

    /** Sets the serving version, and forgets the others whose files were overwritten. */
    void serve(@Nullable PluginBundle next) {
        retried.clear();
        serving = next;
        if (next != null) {
            inOrder.removeIf(one -> one != next && one.isOverwritten());
        }
    }

    @Nullable
    PluginBundle candidate() {
        return candidate;
    }

    void candidate(@Nullable PluginBundle next) {
        candidate = next;
    }

    boolean isEmpty() {
        return inOrder.isEmpty() && serving == null && candidate == null;
    }
}
