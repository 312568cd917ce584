/** What all coordinators need around them: their elections, and the bound of their heap. */
@NullMarked
package io.gregor.shared.coordinator;

import org.jspecify.annotations.NullMarked;
