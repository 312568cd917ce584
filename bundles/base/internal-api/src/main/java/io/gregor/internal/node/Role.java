package io.gregor.internal.node;

import java.util.Locale;
import java.util.Map;

/** A role of {@code process.roles}. Its {@link #property} marks the services and configurations of that role. */
public enum Role {
    BROKER,
    CONTROLLER;

    /** Name of the service and configuration property whose value is {@link #property}. */
    public static final String PROPERTY = "role";

    /** Returns {@code broker} or {@code controller}. */
    public String property() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the role with this {@link #property}. */
    public static Role of(String property) {
        return valueOf(property.toUpperCase(Locale.ROOT));
    }

    /** Returns the role that the properties of a service or a configuration name. */
    public static Role of(Map<String, ?> properties) {
        return of(String.valueOf(properties.get(PROPERTY)));
    }
}
