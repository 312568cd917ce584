/** What transport, dispatch and security say alike about connections. Opens no socket. */
@NullMarked
package io.gregor.shared.network;

import org.jspecify.annotations.NullMarked;
