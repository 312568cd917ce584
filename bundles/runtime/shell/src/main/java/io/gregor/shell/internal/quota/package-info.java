/** Sets and removes quotas. */
@NullMarked
package io.gregor.shell.internal.quota;

import org.jspecify.annotations.NullMarked;
