/** The form in which a node reports about itself to other nodes. Formatting for people belongs to the shell. */
@NullMarked
package io.gregor.cluster.internal.report;

import org.jspecify.annotations.NullMarked;
