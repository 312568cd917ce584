package io.gregor.internal.handover;

import java.util.function.Consumer;

/**
 * An update, while it stops and starts bundles with state. Immutable.
 *
 * @param overlap that of the components which stop or start; {@link Overlap#NONE} if they do not overlap
 * @param onRefusal told why a component cannot start, on that component's thread
 */
public record UpdateInProgress(Overlap overlap, Consumer<String> onRefusal) {}
