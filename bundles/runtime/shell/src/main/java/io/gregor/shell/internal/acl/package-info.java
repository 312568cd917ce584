/** Lists, tests, adds and removes ACLs. */
@NullMarked
package io.gregor.shell.internal.acl;

import org.jspecify.annotations.NullMarked;
