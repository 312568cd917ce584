/** Says what is wrong with a node or the cluster. */
@NullMarked
package io.gregor.shell.internal.status;

import org.jspecify.annotations.NullMarked;
