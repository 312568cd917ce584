/**
 * Serves requests that span partitions: appends, fetches, offset lookups and deletions, and their delayed forms.
 */
@NullMarked
package io.gregor.replication.internal.request;

import org.jspecify.annotations.NullMarked;
