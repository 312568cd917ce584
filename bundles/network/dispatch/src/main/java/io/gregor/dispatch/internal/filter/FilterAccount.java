package io.gregor.dispatch.internal.filter;

import org.osgi.framework.Bundle;

/**
 * The totals of one bundle's filters since the bundle was installed. Immutable.
 *
 * @param bundle the bundle of the filters
 * @param calls how often they were called
 * @param faults how many calls were faults
 * @param ns how long they took, in nanoseconds
 * @param allocatedBytes what they allocated
 */
public record FilterAccount(Bundle bundle, long calls, long faults, long ns, long allocatedBytes) {}
