/**
 * BoringSSL, through netty-tcnative. The framework exports this package from the class path, and none of Netty's, so a plugin can
 * embed a Netty of its own.
 */
@NullMarked
package io.gregor.boringssl;

import org.jspecify.annotations.NullMarked;
