package io.gregor.itest.faults.report;

/**
 * Immutable. One row of the time line.
 *
 * @param style the CSS class, which gives both halves their height
 * @param label stays in place while the plot scrolls
 */
record Row(String style, Html label, Html plot) {}
