package io.gregor.transforms;

import io.gregor.rules.Names;
import io.gregor.rules.RuleJson;
import io.gregor.rules.Words;
import java.util.List;
import java.util.stream.Stream;

/** One rule of a topic. Immutable. */
record Transform(String name, Mode mode, Names principals, Names exempt, Action action) {
    static final List<String> SELECTORS = List.of("principal", "except");
    static final List<String> ACTIONS = List.of("mask", "hide", "connect");

    /** Each mode counts the records that it hits. */
    enum Mode {
        OBSERVE,
        APPLY
    }

    /** Throws an IllegalArgumentException for the user. */
    static Transform of(String name, RuleJson json, Direction direction) {
        json.only(Stream.of(SELECTORS, ACTIONS, List.of("mode", "with"))
                .flatMap(List::stream)
                .toList());
        List<String> actions =
                ACTIONS.stream().filter(one -> !json.texts(one).isEmpty()).toList();
        if (actions.size() != 1 || (direction == Direction.WRITE && actions.contains("hide"))) {
            throw new IllegalArgumentException(
                    "rule=" + name + " needs one of " + ACTIONS + ", and can hide only on read");
        }
        Action action =
                switch (actions.get(0)) {
                    case "mask" -> new Mask(json.texts("mask"), json.text("with", "***"));
                    case "hide" -> Hide.parse(json.text("hide", ""));
                    default -> new ConnectChain(json.texts("connect"));
                };
        return new Transform(
                RuleJson.checkName(name),
                Words.parse(Mode.class, "mode", json.text("mode", "apply")),
                Names.ofPrincipals(json.texts("principal")),
                Names.ofPrincipals(json.texts("except")),
                action);
    }

    boolean appliesTo(String principal) {
        return principals.admit(principal) && !exempt.has(principal);
    }
}
