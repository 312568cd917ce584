package io.gregor.testing;

import java.lang.annotation.Annotation;
import java.util.Map;
import org.osgi.util.converter.Converters;

/** Makes the settings that a component gets from its {@code .cfg} file. Immutable. */
public final class FakeCfg {
    private FakeCfg() {}

    /**
     * Returns an instance of a component's annotation. A method whose key is missing returns its default, and throws if it has no default.
     *
     * @param values the lines of the file, such as {@code Map.of("max.bytes", "500")} for the method {@code max_bytes}
     */
    public static <T extends Annotation> T of(Class<T> type, Map<String, String> values) {
        return Converters.standardConverter().convert(values).to(type);
    }
}
