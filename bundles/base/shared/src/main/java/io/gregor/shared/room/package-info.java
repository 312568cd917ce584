/**
 * Says when the process is short of files, maps or heap. Refusing a request is the job of the bundle that serves it.
 */
@NullMarked
package io.gregor.shared.room;

import org.jspecify.annotations.NullMarked;
