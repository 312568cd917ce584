/** Records in the journal what clients change through this broker. {@code io.gregor.shared.journal} describes the changes. */
@NullMarked
package io.gregor.handlers.admin.journal;

import org.jspecify.annotations.NullMarked;
