/**
 * One stateless handler per API key of classic, consumer, share and streams groups. State belongs to the group and
 * share coordinators.
 */
@NullMarked
package io.gregor.handlers.groups;

import org.jspecify.annotations.NullMarked;
