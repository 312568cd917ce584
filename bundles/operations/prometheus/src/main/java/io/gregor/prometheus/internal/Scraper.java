package io.gregor.prometheus.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes the page of metrics. Shared: any thread; scrapes read the metrics one after the other, but none waits while
 * another asks a leader, compresses or sends.
 */
public final class Scraper implements AutoCloseable {
    private static final ExpositionFormatWriter OPEN_METRICS = OpenMetricsTextFormatWriter.create();
    private static final ExpositionFormatWriter TEXT = PrometheusTextFormatWriter.create();

    private final Sources sources;
    private final Changes changes;

    /** Soft, because it keeps the gauges of deleted logs and removed plugins until a scrape that may not come. */
    @GuardedBy("this")
    private SoftReference<@Nullable Catalog> kept = new SoftReference<>(null);

    /** Starts to listen for new metrics. */
    public Scraper(Sources sources) {
        this.sources = sources;
        this.changes = Changes.listen(sources.yammer(), sources.beans());
    }

    /**
     * Reads the metrics.
     *
     * @param accept the request's header, which chooses between OpenMetrics and Prometheus's text format
     * @param names the wanted metrics; empty for all
     */
    public Page scrape(String accept, Set<String> names) throws IOException {
        boolean wantsLag = names.isEmpty()
                || names.stream()
                        .anyMatch(name -> name.startsWith(LagMetrics.PREFIX) || name.equals(LagMetrics.LEFT_OUT));
        Lag groups = wantsLag ? sources.groups().get() : null;
        synchronized (this) {
            Catalog catalog = kept.get();
            if (catalog == null) {
                catalog = new Catalog(sources);
                kept = new SoftReference<>(catalog);
            }
            catalog.update(changes, groups);
            return catalog.read(OPEN_METRICS.accepts(accept) ? OPEN_METRICS : TEXT, names);
        }
    }

    @Override
    public void close() {
        changes.close();
    }
}
