/** Prepares questions to an authorizer. It decides nothing. */
@NullMarked
package io.gregor.shared.authorization;

import org.jspecify.annotations.NullMarked;
