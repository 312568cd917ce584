package io.gregor.internal.resident.schemas;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What the versions of the bundle {@code schemas} share. Each compiles and fetches its schemas anew. Shared: any thread.
 *
 * @param isUsed whether a plugin has called the service
 */
public record SchemasState(AtomicBoolean isUsed) {}
