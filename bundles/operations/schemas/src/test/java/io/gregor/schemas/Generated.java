package io.gregor.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A random type, with a value of it in JSON. Lists, maps and optional fields hold no further such ones, since Protobuf
 * cannot. Immutable.
 *
 * @param kind one of {@link #LEAVES}, or record, list, map or optional
 * @param fields of a record; otherwise one, with an empty name
 */
record Generated(String kind, String name, Map<String, Generated> fields) {
    static final String SECRET = "SECRET";
    static final long SECRET_NUMBER = 987_654_321;

    private static final List<String> LEAVES = List.of("string", "int", "long", "double", "boolean", "bytes", "enum");
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    static Generated record(Random random, String name, int depth) {
        Map<String, Generated> fields = new LinkedHashMap<>();
        for (int i = random.nextInt(5); i >= 0; i--) {
            String inner = name + i;
            Generated type = depth > 0 && random.nextInt(3) == 0
                    ? record(random, inner, depth - 1)
                    : new Generated(LEAVES.get(random.nextInt(LEAVES.size())), inner, Map.of());
            String holder = List.of("", "", "list", "map", "optional").get(random.nextInt(5));
            fields.put("f" + i, holder.isEmpty() ? type : new Generated(holder, inner, Map.of("", type)));
        }
        return new Generated("record", name, fields);
    }

    Generated inner() {
        return fields.get("");
    }

    /** A path to any field below this record. */
    List<String> anyPath(Random random) {
        List<String> path = new ArrayList<>();
        Generated type = this;
        do {
            String field = "f" + random.nextInt(type.fields.size());
            path.add(field);
            type = type.fields.get(field);
            if (type.kind.equals("map") && random.nextBoolean()) {
                path.add("k1");
                type = type.inner();
            } else if (type.kind.matches("list|optional")) {
                type = type.inner();
            }
        } while (type.kind.equals("record") && random.nextInt(4) > 0);
        return path;
    }

    /** @param path to the place of the secrets; null if they are not below here */
    JsonNode value(Random random, List<String> path) {
        boolean isSecret = path != null && path.isEmpty();
        return switch (kind) {
            case "record", "map" -> {
                ObjectNode object = NODES.objectNode();
                for (String key : kind.equals("map")
                        ? List.of("k0", "k1", "k2").subList(0, random.nextInt(4))
                        : fields.keySet()) {
                    List<String> below = isSecret
                            ? path
                            : path != null && path.get(0).equals(key) ? path.subList(1, path.size()) : null;
                    object.set(key, fields.getOrDefault(key, inner()).value(random, below));
                }
                yield object;
            }
            case "list" ->
                NODES.arrayNode()
                        .addAll(Stream.generate(() -> inner().value(random, path))
                                .limit(random.nextInt(4))
                                .toList());
            case "optional" -> random.nextInt(3) == 0 ? NODES.nullNode() : inner().value(random, path);
            case "string", "bytes" ->
                NODES.textNode(isSecret ? SECRET + "-with-an-end" : "ä\"\\" + "x".repeat(random.nextInt(200)));
            case "int" -> NODES.numberNode(isSecret ? SECRET_NUMBER : random.nextInt());
            case "long" -> NODES.numberNode(isSecret ? SECRET_NUMBER : random.nextLong());
            case "double" -> NODES.numberNode(isSecret ? SECRET_NUMBER / 1e3 : random.nextGaussian() * 1e9);
            case "boolean" -> NODES.booleanNode(random.nextBoolean());
            default -> NODES.textNode(name + (isSecret ? "_" + SECRET : random.nextBoolean() ? "_A" : "_B"));
        };
    }

    List<String> symbols() {
        return List.of(name + "_A", name + "_B", name + "_" + SECRET);
    }
}
