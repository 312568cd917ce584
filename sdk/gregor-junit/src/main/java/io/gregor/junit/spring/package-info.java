/** Gives a test of Spring its cluster; see {@link io.gregor.junit.spring.EmbeddedGregor}. */
@NullMarked
package io.gregor.junit.spring;

import org.jspecify.annotations.NullMarked;
