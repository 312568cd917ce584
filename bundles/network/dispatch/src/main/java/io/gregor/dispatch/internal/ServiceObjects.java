package io.gregor.dispatch.internal;

import io.gregor.dispatch.internal.filter.BoundFilter;
import io.gregor.dispatch.internal.handler.BoundHandler;

/**
 * The sources of service objects. Immutable.
 *
 * @param handlers gets and releases handlers
 * @param filters gets and releases filters
 */
public record ServiceObjects(BoundHandler.Source handlers, BoundFilter.Source filters) {}
