/** The spelling of hosts and principals in ACLs, and the rules for delegation token requests. */
@NullMarked
package io.gregor.shared.security;

import org.jspecify.annotations.NullMarked;
