/**
 * One stateless handler per admin API key: topics, configs, ACLs, credentials, log directories and the quorum. A
 * handler forwards requests that need the controller and serves the others locally. The code that builds responses is
 * in {@code internal}.
 */
@NullMarked
package io.gregor.handlers.admin;

import org.jspecify.annotations.NullMarked;
