/** An example filter that logs the traffic and throttle time of each client. It changes no request or response. */
@NullMarked
package io.gregor.example.audit;

import org.jspecify.annotations.NullMarked;
