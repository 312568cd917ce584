/**
 * Service interfaces of the storage bundle: log directories, local logs and remote logs. Code that reads or writes
 * logs does not belong here.
 */
@Export
@NullMarked
package io.gregor.internal.storage;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
