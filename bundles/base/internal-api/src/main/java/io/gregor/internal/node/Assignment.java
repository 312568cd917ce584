package io.gregor.internal.node;

/**
 * One {@code key=value} of the configuration file or of the command line. Immutable.
 *
 * @param valueInKafka the value as Kafka reads it, which decodes every file as ISO-8859-1
 * @param line the number of its first line, from 1; 0 for an override
 * @param source its lines with their backslashes, joined by line feeds; empty for an override
 */
public record Assignment(String key, String value, String valueInKafka, int line, String source) {
    /** An assignment of the command line, where backslashes have no meaning. */
    public static Assignment override(String key, String value) {
        return new Assignment(key, value, value, 0, "");
    }

    public boolean isOverride() {
        return line == 0;
    }

    /** Leaves out the value, which may be a secret. */
    @Override
    public String toString() {
        return key;
    }
}
