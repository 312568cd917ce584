package io.gregor.prometheus.internal;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All series, by name. They are made once for each metric and kept between scrapes. Owned by the thread that scrapes. */
final class Families {
    private static final Logger LOGGER = LoggerFactory.getLogger(Families.class);

    private final Map<String, Family> byName = new TreeMap<>();

    Collection<Family> all() {
        return byName.values();
    }

    void add(Series series) {
        byName.computeIfAbsent(series.family, name -> new Family(name, series.type))
                .add(series);
    }

    private void remove(Series series) {
        byName.computeIfPresent(series.family, (name, family) -> {
            family.remove(series);
            return family.isEmpty() ? null : family;
        });
    }

    /** Returns an empty group of metrics, whose series the function makes. */
    <M> Group<M> group(Function<M, List<Series>> seriesOf) {
        return new Group<>(seriesOf);
    }

    /** The metrics of one source. */
    final class Group<M> {
        private final Function<M, List<Series>> seriesOf;
        private final Map<M, List<Series>> known = new HashMap<>();

        private Group(Function<M, List<Series>> seriesOf) {
            this.seriesOf = seriesOf;
        }

        /** Adds the series of new metrics, and removes those of metrics that are gone. */
        void update(Collection<M> current) {
            for (M metric : current) {
                known.computeIfAbsent(metric, this::added);
            }
            if (known.size() > current.size()) {
                Set<M> kept = new HashSet<>(current);
                known.forEach((metric, series) -> {
                    if (!kept.contains(metric)) {
                        series.forEach(Families.this::remove);
                    }
                });
                known.keySet().retainAll(kept);
            }
        }

        private List<Series> added(M metric) {
            try {
                List<Series> series = seriesOf.apply(metric);
                series.forEach(Families.this::add);
                return series;
            } catch (RuntimeException | LinkageError fault) {
                LOGGER.debug("metric could not be named: metric={}", metric, fault);
                return List.of();
            }
        }
    }
}
