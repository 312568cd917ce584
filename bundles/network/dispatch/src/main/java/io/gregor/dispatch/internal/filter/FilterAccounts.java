package io.gregor.dispatch.internal.filter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.osgi.framework.Bundle;

/**
 * Sums filter metrics by bundle. Keeps those of unregistered filters until their bundle is uninstalled. Shared: any
 * thread.
 */
final class FilterAccounts {
    @GuardedBy("this")
    private final Map<Bundle, FilterMetrics> left = new LinkedHashMap<>();

    /** Keeps the metrics of an unregistered filter. */
    synchronized void left(BoundFilter filter) {
        forgetGone();
        Bundle bundle = filter.bundle();
        if (bundle != null) {
            left.computeIfAbsent(bundle, one -> new FilterMetrics()).addAll(filter.metrics());
        }
    }

    /** The totals of unregistered and bound filters. */
    synchronized List<FilterAccount> of(List<BoundFilter> bound) {
        forgetGone();
        Map<Bundle, FilterMetrics> sums = new LinkedHashMap<>();
        left.forEach((bundle, metrics) -> sum(sums, bundle, metrics));
        for (BoundFilter filter : bound) {
            Bundle bundle = filter.bundle();
            if (bundle != null) {
                sum(sums, bundle, filter.metrics());
            }
        }
        List<FilterAccount> accounts = new ArrayList<>();
        sums.forEach((bundle, sum) ->
                accounts.add(new FilterAccount(bundle, sum.calls(), sum.faults(), sum.ns(), sum.allocatedBytes())));
        return accounts;
    }

    private static void sum(Map<Bundle, FilterMetrics> sums, Bundle bundle, FilterMetrics metrics) {
        sums.computeIfAbsent(bundle, one -> new FilterMetrics()).addAll(metrics);
    }

    @GuardedBy("this")
    private void forgetGone() {
        left.keySet().removeIf(bundle -> bundle.getState() == Bundle.UNINSTALLED);
    }

    /** Whether a filter belongs to the bundle with this id. */
    static boolean isOf(BoundFilter filter, long bundleId) {
        Bundle bundle = filter.bundle();
        return bundle != null && bundle.getBundleId() == bundleId;
    }
}
