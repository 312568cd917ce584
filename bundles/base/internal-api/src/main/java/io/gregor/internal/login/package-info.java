/** How clients have got in, and whether they would get in again. */
@Export
@NullMarked
package io.gregor.internal.login;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
