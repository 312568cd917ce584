package io.gregor.schemas.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** Reads a decimal as Avro, Connect and Confluent's Protobuf write it: digits in two's complement, and a scale. Immutable. */
final class Decimals {
    /** The record that Debezium writes for a column without a scale. */
    static final String VARIABLE_SCALE = "io.debezium.data.VariableScaleDecimal";

    private static final int MAX_BYTES = 64;
    private static final int MAX_SCALE = 1_000;

    private Decimals() {}

    /** Null for one that would take long to calculate with. */
    static @Nullable JsonNode of(byte[] unscaled, int scale) {
        return unscaled.length == 0 || unscaled.length > MAX_BYTES || scale > MAX_SCALE || scale < -MAX_SCALE
                ? null
                : DecimalNode.valueOf(new BigDecimal(new BigInteger(unscaled), scale));
    }
}
