package io.gregor.schemas.format;

import com.fasterxml.jackson.databind.node.LongNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A number that its schema declares as a date, a timestamp or a time of day. Immutable. */
public final class TimeNode extends LongNode {
    private static final long serialVersionUID = 1;
    private static final Map<String, Scale> SCALES = scales();

    private final transient Scale scale;

    /** @param isOfDay whether it counts from midnight instead of 1970 */
    record Scale(ChronoUnit unit, boolean isOfDay) {}

    TimeNode(long count, Scale scale) {
        super(count);
        this.scale = scale;
    }

    /** By a logical type of Avro, or the name of a schema of Connect; null for others. */
    static @Nullable Scale scaleOf(@Nullable String type) {
        return type == null
                ? null
                : SCALES.get(type.replaceFirst("^(org.apache.kafka.connect.data|io.debezium.time)\\.", ""));
    }

    private static Map<String, Scale> scales() {
        Map<String, Scale> all = new HashMap<>();
        List.of("date", "Date").forEach(name -> all.put(name, new Scale(ChronoUnit.DAYS, false)));
        Map.of(ChronoUnit.MILLIS, "", ChronoUnit.MICROS, "Micro", ChronoUnit.NANOS, "Nano")
                .forEach((unit, prefix) -> {
                    String suffix = unit.name().toLowerCase(Locale.ROOT);
                    List.of("timestamp-" + suffix, "local-timestamp-" + suffix, prefix + "Timestamp")
                            .forEach(name -> all.put(name, new Scale(unit, false)));
                    List.of("time-" + suffix, prefix + "Time").forEach(name -> all.put(name, new Scale(unit, true)));
                });
        return Map.copyOf(all);
    }

    /** An Instant, or for a time of day a Duration. */
    public Object time() {
        Duration since = Duration.of(longValue(), scale.unit());
        return scale.isOfDay() ? since : Instant.EPOCH.plus(since);
    }
}
