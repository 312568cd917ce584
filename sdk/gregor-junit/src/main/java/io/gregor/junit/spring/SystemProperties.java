package io.gregor.junit.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The system properties of the test classes that run now. The latest class wins, and after the last, a property has its old
 * value: it would override the files of a later application that has nothing to do with the cluster. Shared: any thread.
 */
final class SystemProperties {
    static final SystemProperties SHARED = new SystemProperties();

    @GuardedBy("this")
    private final Map<Class<?>, Map<String, String>> published = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Map<String, Optional<String>> originals = new HashMap<>();

    synchronized void publish(Class<?> test, Map<String, String> values) {
        published.remove(test);
        published.put(test, values);
        apply();
    }

    synchronized void withdraw(Class<?> test) {
        published.remove(test);
        apply();
    }

    /** For all classes that have these values. */
    synchronized void withdraw(Map<String, String> values) {
        published.values().removeIf(values::equals);
        apply();
    }

    @GuardedBy("this")
    private void apply() {
        Map<String, String> current = new HashMap<>();
        published.values().forEach(current::putAll);
        for (String key : current.keySet()) {
            originals.putIfAbsent(key, Optional.ofNullable(System.getProperty(key)));
        }
        originals.forEach((key, original) -> Optional.ofNullable(current.get(key))
                .or(() -> original)
                .ifPresentOrElse(value -> System.setProperty(key, value), () -> System.clearProperty(key)));
        originals.keySet().retainAll(current.keySet());
    }
}
