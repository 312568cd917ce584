/**
 * Handlers of the APIs that read and write records, one class per API key. Partition state belongs to the replication
 * and share bundles.
 */
@NullMarked
package io.gregor.handlers.data;

import org.jspecify.annotations.NullMarked;
