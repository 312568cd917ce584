package io.gregor.schemas.format;

import com.fasterxml.jackson.databind.node.TextNode;

/** The name of an enum's value, with its number. Immutable. */
public final class SymbolNode extends TextNode {
    private static final long serialVersionUID = 1;

    private final long number;

    SymbolNode(String name, long number) {
        super(name);
        this.number = number;
    }

    public long number() {
        return number;
    }
}
