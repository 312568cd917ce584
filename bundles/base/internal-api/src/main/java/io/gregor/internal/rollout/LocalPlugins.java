package io.gregor.internal.rollout;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The plugins and {@code .cfg} files of this node, as the cluster's record needs them. A service of {@code plugins}. Shared:
 * any thread that may block. A refusal is an {@link IllegalArgumentException} with one line for the operator.
 */
public interface LocalPlugins {
    /** Whether the plugins of the node's start have started. Until then, only {@link #copy} works. It does not block. */
    boolean isStarted();

    /** The change that brings this version, if the node has its content. Every node has that of a removal. */
    Optional<Change> copy(String subject, String digest);

    /** Refuses a change whose files are damaged, or lack a required signature. */
    void check(Change change);

    /**
     * Puts the files of these changes into {@code deploy/} in one step, without a trial. A plugin that does not start delays
     * no other, and {@link #compare} reports it.
     *
     * @return what each change does on this node, such as {@code 1.0.0 -> 1.1.0}
     */
    List<String> install(List<Change> changes);

    /** Keeps these versions of libraries for the plugins that the live versions do not suit. It skips one that fails its checks. */
    void keepSpares(List<Change> libraries);

    /** Takes the withdrawn versions out of service, and renames their files. */
    void withdraw(List<Wanted> subjects);

    /** Compares what serves with what is wanted, and returns the result by subject. */
    Map<String, Standing> compare(List<Wanted> subjects);

    /**
     * What the cluster has rolled out for one subject. Immutable.
     *
     * @param digest {@link RolloutKind#REMOVAL} if it was removed
     * @param withdrawn the digests of the versions that an undo has taken back
     */
    record Wanted(String subject, String digest, List<String> withdrawn, String rollout) {}
}
