package io.gregor.dispatch.internal.filter;

import io.gregor.api.FiltersApis;
import io.gregor.dispatch.internal.request.NewApiKeys;
import io.gregor.internal.node.Role;
import io.gregor.shared.services.PropertyValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.internals.SecurityUtils;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.ServiceReference;

/**
 * Parses and validates the service properties of {@link FiltersApis}. They come from annotations, XML or a map, so each
 * may be a number, a string or a collection. Owned by the thread that binds the filter.
 */
final class FilterProperties {
    static final String OPEN = "open";
    static final String CLOSED = "closed";
    static final String TIME = "filter.time.ms";
    static final String LIMIT = "filter.limit.ms";
    static final String ALLOCATED = "filter.allocated.bytes";
    static final String WINDOW = "filter.window.ms";

    private static final String KEYS = "api.key";
    private static final String LISTENERS = "listener";
    private static final String PRINCIPALS = "principal";
    private static final String FAILS = "filter.fails";
    private static final String FAULTS = "filter.faults";

    private static final long DEFAULT_TIME_MS = 100;
    private static final long DEFAULT_LIMIT_MS = 5_000;
    private static final long DEFAULT_ALLOCATED_BYTES = 16L * 1024 * 1024;
    private static final int DEFAULT_FAULTS = 5;
    private static final long DEFAULT_WINDOW_MS = 60_000;

    private final ServiceReference<?> reference;
    private final List<String> wrong = new ArrayList<>();

    private FilterProperties(ServiceReference<?> reference) {
        this.reference = reference;
    }

    /** Returns the filter's settings, including a description of invalid properties. */
    static FilterSettings read(ServiceReference<?> reference) {
        return new FilterProperties(reference).settings();
    }

    private FilterSettings settings() {
        checkRoles();
        List<Short> keys = keys();
        List<KafkaPrincipal> principals = principals();
        boolean isClosed = isClosed();
        FilterBudget budget = budget();
        return new FilterSettings(keys, texts(LISTENERS), principals, isClosed, budget, String.join("; ", wrong));
    }

    private FilterBudget budget() {
        long timeMs = number(TIME, DEFAULT_TIME_MS, Integer.MAX_VALUE);
        long limitMs = number(LIMIT, DEFAULT_LIMIT_MS, Integer.MAX_VALUE);
        if (limitMs < timeMs) {
            wrong(LIMIT, limitMs, "at least " + TIME + "=" + timeMs);
        }
        return new FilterBudget(
                TimeUnit.MILLISECONDS.toNanos(timeMs),
                TimeUnit.MILLISECONDS.toNanos(limitMs),
                number(ALLOCATED, DEFAULT_ALLOCATED_BYTES, Long.MAX_VALUE),
                (int) number(FAULTS, DEFAULT_FAULTS, FaultWindow.MAX_FAULTS),
                Duration.ofMillis(number(WINDOW, DEFAULT_WINDOW_MS, Integer.MAX_VALUE)));
    }

    private List<Short> keys() {
        List<Short> keys = new ArrayList<>();
        for (Object value : values(KEYS)) {
            Long key = number(value);
            if (key == null || !isKey(key)) {
                wrong(KEYS, value, "one of Kafka's or " + NewApiKeys.FIRST + " to " + Short.MAX_VALUE);
            } else if (!keys.contains(key.shortValue())) {
                keys.add(key.shortValue());
            }
        }
        if (values(KEYS).isEmpty()) {
            wrong(KEYS, "", "at least one API key, or the filter sees no requests");
        }
        return List.copyOf(keys);
    }

    private static boolean isKey(long key) {
        return key >= NewApiKeys.FIRST ? key <= Short.MAX_VALUE : key >= 0 && ApiKeys.hasId((int) key);
    }

    private void checkRoles() {
        for (String role : texts(Role.PROPERTY)) {
            if (!role.equals(Role.BROKER.property()) && !role.equals(Role.CONTROLLER.property())) {
                wrong(Role.PROPERTY, role, Role.BROKER.property() + " or " + Role.CONTROLLER.property());
            }
        }
    }

    private List<KafkaPrincipal> principals() {
        List<KafkaPrincipal> principals = new ArrayList<>();
        for (String value : texts(PRINCIPALS)) {
            try {
                principals.add(SecurityUtils.parseKafkaPrincipal(value));
            } catch (IllegalArgumentException unreadable) {
                wrong(PRINCIPALS, value, "a type and a name, as User:alice");
            }
        }
        return List.copyOf(principals);
    }

    /** An invalid value means closed, because bypassing a filter that should fail closed cannot be undone. */
    private boolean isClosed() {
        List<String> values = texts(FAILS);
        if (values.isEmpty() || values.equals(List.of(OPEN))) {
            return false;
        }
        if (!values.equals(List.of(CLOSED))) {
            wrong(FAILS, String.join(",", values), OPEN + " or " + CLOSED + " (and is treated as " + CLOSED + ")");
        }
        return true;
    }

    private long number(String name, long otherwise, long most) {
        List<Object> values = values(name);
        if (values.isEmpty()) {
            return otherwise;
        }
        Object value = values.size() == 1 ? values.get(0) : values;
        Long number = number(value);
        if (number == null || number < 1 || number > most) {
            wrong(
                    name,
                    value,
                    most == Long.MAX_VALUE ? "a whole number from 1 up" : "a whole number from 1 to " + most);
            return otherwise;
        }
        return number;
    }

    private static @Nullable Long number(Object value) {
        if (value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return ((Number) value).longValue();
        }
        try {
            return value instanceof String text ? Long.valueOf(text.trim()) : null;
        } catch (NumberFormatException unreadable) {
            return null;
        }
    }

    private List<String> texts(String name) {
        return values(name).stream().map(value -> String.valueOf(value).trim()).toList();
    }

    private List<Object> values(String name) {
        return PropertyValues.of(reference.getProperty(name)).toList();
    }

    private void wrong(String name, Object value, String right) {
        wrong.add(name + "=" + value + " must be " + right);
    }
}
