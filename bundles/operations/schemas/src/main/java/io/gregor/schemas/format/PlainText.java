package io.gregor.schemas.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.Utf8;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** A key or a value that is one text, or just bytes. Immutable. */
public enum PlainText implements CompiledSchema {
    TEXT,
    BYTES;

    @Override
    public JsonNode read(byte[] bytes, Wanted wanted, Budget budget) {
        return this == TEXT ? TextNode.valueOf(Utils.utf8(bytes)) : BinaryNode.valueOf(bytes);
    }

    @Override
    public byte @Nullable [] mask(byte[] bytes, PathTree fields, Replacer replacer, Budget budget) {
        if (!fields.covers(Utils.utf8(bytes))) {
            return null;
        }
        // Bytes that are no text would lose their differences in a hash of the text.
        String text = new String(bytes, Utf8.isWellFormed(bytes) ? UTF_8 : ISO_8859_1);
        return this == TEXT ? Utils.utf8(replacer.text(text)) : replacer.bytes(bytes);
    }

    @Override
    public Shape shape() {
        return () -> this == TEXT ? Shape.Kind.TEXT : Shape.Kind.BYTES;
    }
}
