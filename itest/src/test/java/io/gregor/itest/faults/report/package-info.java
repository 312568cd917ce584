/** Shows the result of a run as one HTML page. It judges nothing. */
package io.gregor.itest.faults.report;
