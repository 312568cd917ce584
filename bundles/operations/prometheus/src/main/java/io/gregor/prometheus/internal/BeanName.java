package io.gregor.prometheus.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import javax.management.ObjectName;

/**
 * The parts of a name in JMX, without quotes. Immutable.
 *
 * @param name empty if it has none
 * @param tags its other keys
 */
record BeanName(String domain, String type, String name, Map<String, String> tags) {
    static BeanName of(ObjectName object) {
        Map<String, String> tags = new HashMap<>(object.getKeyPropertyList());
        tags.replaceAll((key, value) -> unquoted(value));
        String type = Objects.requireNonNullElse(tags.remove("type"), "");
        String name = Objects.requireNonNullElse(tags.remove("name"), "");
        return new BeanName(unquoted(object.getDomain()), type, name, tags);
    }

    private static String unquoted(String value) {
        return value.startsWith("\"") ? ObjectName.unquote(value) : value;
    }
}
