/**
 * The components that run the broker's local and remote logs. The engine implements the logs; the replication bundle
 * appends and reads their records.
 */
@NullMarked
package io.gregor.storage;

import org.jspecify.annotations.NullMarked;
