/** The commands about a request's path: connections, processors, filters and handlers. */
@NullMarked
package io.gregor.shell.internal.request;

import org.jspecify.annotations.NullMarked;
