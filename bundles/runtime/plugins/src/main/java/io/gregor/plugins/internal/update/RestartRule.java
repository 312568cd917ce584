package io.gregor.plugins.internal.update;

import io.gregor.internal.plugin.Updates.Change;
import io.gregor.internal.plugin.Updates.Way;
import io.gregor.plugins.internal.jar.BundleManifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a part of a release needs a restart of the node. Every part that differs does, except a bundle whose
 * two versions name the same other way in their {@link UpdateHeader}. Immutable.
 */
record RestartRule(Distribution running, Distribution next) {
    private static final String NO_HEADER = "it starts or carries the bundles";

    /** How a part changes; null if it does not. The file is null for a release that lacks the part. */
    @Nullable
    Change changeOf(String part, @Nullable Path before, @Nullable Path after) throws IOException {
        if (before == null || after == null) {
            return new Change(part, Way.RESTART, before == null ? "it is new" : "it is gone");
        }
        if (!running.folderOf(before).equals(next.folderOf(after))) {
            return new Change(part, Way.RESTART, "its start level changes");
        }
        if (SameCode.isIn(before, after)) {
            return null;
        }
        if (!next.isBundle(after)) {
            return new Change(part, Way.RESTART, NO_HEADER);
        }
        UpdateHeader header = UpdateHeader.of(after);
        if (!header.equals(UpdateHeader.of(before))) {
            return new Change(part, Way.RESTART, "its versions disagree on how it is replaced");
        }
        Way way = header.kind().way;
        String effect = BundleManifest.headers(after).getValue(UpdateHeader.EFFECT);
        return new Change(part, way, Objects.requireNonNullElse(effect, way == Way.RESTART ? NO_HEADER : "unknown"));
    }
}
