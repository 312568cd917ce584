/** The commands of {@code bin/gregor} that operate a running node. Starting, supervising and stopping it are left to the script. */
@NullMarked
package io.gregor.tools.operate;

import org.jspecify.annotations.NullMarked;
