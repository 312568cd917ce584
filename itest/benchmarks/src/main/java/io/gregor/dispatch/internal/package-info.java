/** JMH benchmarks of the dispatch bundle, and their fakes. */
@NullMarked
package io.gregor.dispatch.internal;

import org.jspecify.annotations.NullMarked;
