package io.gregor.schemas.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Replaces fields of one value in Avro's binary encoding, and copies the other bytes. Owned by the calling thread. */
final class AvroMasker {
    /** A decimal with its digits and its scale, as the logical type {@code big-decimal} has it. */
    private static final byte[] BIG_ZERO = {2, 0, 0};

    private final AvroReader in;
    private final Replacer replacer;
    private final Budget budget;
    private final Splice out;
    private boolean isHit;

    AvroMasker(byte[] bytes, Replacer replacer, Budget budget) {
        this.in = new AvroReader(bytes, budget);
        this.replacer = replacer;
        this.budget = budget;
        this.out = new Splice(bytes);
    }

    /** Null if the value has none of the fields. */
    byte @Nullable [] all(AvroSchema schema, PathTree fields) {
        walk(schema, fields);
        in.requireEnd();
        return isHit ? out.result() : null;
    }

    private void walk(AvroSchema schema, @Nullable PathTree fields) {
        int start = in.position();
        if (fields == null || schema.type == Schema.Type.NULL) {
            in.read(schema, false);
        } else if (schema.type == Schema.Type.UNION) {
            union(schema, fields);
        } else if (schema.type == Schema.Type.RECORD && !(fields.isMasked() && schema.isDecimalRecord)) {
            record(schema, fields);
        } else if (schema.type == Schema.Type.ARRAY || (schema.type == Schema.Type.MAP && !fields.isMasked())) {
            blocks(schema, fields);
        } else {
            JsonNode original = in.read(schema, true);
            if (fields.isMasked() || mayHide(schema, original, fields)) {
                replace(start, replacement(schema, original));
            }
        }
    }

    private static boolean mayHide(AvroSchema schema, JsonNode value, PathTree fields) {
        return switch (schema.kind()) {
            case TEXT -> fields.covers(value.textValue());
            case BYTES -> fields.covers(Utils.utf8(((BinaryNode) value).binaryValue()));
            default -> false;
        };
    }

    private void replace(int start, byte[] with) {
        out.replace(start, in.position(), with);
        isHit = true;
    }

    private void union(AvroSchema schema, PathTree fields) {
        int start = in.position();
        AvroSchema branch = in.branch(schema);
        for (int i = 0; fields.isMasked() && replacer.isNull() && i < schema.parts.length; i++) {
            if (schema.parts[i].type == Schema.Type.NULL && branch.type != Schema.Type.NULL) {
                in.read(branch, false);
                replace(start, number(i));
                return;
            }
        }
        walk(branch, fields);
    }

    private void record(AvroSchema schema, PathTree fields) {
        in.enter();
        budget.spend(schema.parts.length);
        for (int i = 0; i < schema.parts.length; i++) {
            PathTree below = fields.child(schema.names[i]);
            for (Map.Entry<String, Integer> alias : schema.aliases.entrySet()) {
                PathTree former = alias.getValue() == i ? fields.child(alias.getKey()) : null;
                below = former == null ? below : former.and(below);
            }
            walk(schema.parts[i], below);
        }
        in.leave();
    }

    /** A block that tells its size is written without it, since the size may change. */
    private void blocks(AvroSchema schema, PathTree fields) {
        while (true) {
            int start = in.position();
            long count = in.number();
            if (count == 0) {
                return;
            }
            if (count < 0) {
                in.number();
                out.replace(start, in.position(), number(-count));
            }
            for (long left = count; left != 0; left -= Long.signum(count)) {
                budget.spend(1);
                walk(
                        schema.parts[0],
                        schema.type == Schema.Type.MAP
                                ? fields.child(in.text(true).textValue())
                                : fields);
            }
        }
    }

    private byte[] replacement(AvroSchema schema, JsonNode original) {
        return switch (schema.type) {
            case STRING -> sized(Utils.utf8(schema.textType.masked(original.textValue(), replacer)));
            case INT, LONG ->
                number(schema.time == null ? replacer.integer(original.bigIntegerValue(), schema.bits()) : 0);
            case FLOAT ->
                littleEndian(Float.BYTES).putFloat((float) replacer.fraction()).array();
            case DOUBLE ->
                littleEndian(Double.BYTES).putDouble(replacer.fraction()).array();
            case ENUM -> number(replacer.symbol(schema.symbols()));
            case BYTES -> sized(schema.logicalType.equals("big-decimal") ? BIG_ZERO : content(schema, original));
            case FIXED -> fitted(schema, content(schema, original));
            case RECORD -> Splice.joined(number(0), sized(new byte[1]));
            default -> number(0); // false, and a map without entries
        };
    }

    private byte[] content(AvroSchema schema, JsonNode original) {
        return schema.precision > 0
                ? replacer.unscaled(schema.scale(), schema.precision).toByteArray()
                : replacer.bytes(((BinaryNode) original).binaryValue());
    }

    /** A decimal keeps its sign. */
    private static byte[] fitted(AvroSchema schema, byte[] content) {
        byte[] result = new byte[schema.fixedBytes];
        int length = Math.min(content.length, result.length);
        Arrays.fill(result, (byte) (schema.precision > 0 && content[0] < 0 ? -1 : 0));
        System.arraycopy(content, 0, result, result.length - length, length);
        return result;
    }

    private static ByteBuffer littleEndian(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static byte[] sized(byte[] content) {
        return Splice.joined(number(content.length), content);
    }

    private static byte[] number(long value) {
        return Splice.varint((value << 1) ^ (value >> (Long.SIZE - 1)));
    }
}
