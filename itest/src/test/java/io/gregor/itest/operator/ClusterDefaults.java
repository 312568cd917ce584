package io.gregor.itest.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Runs the commands that store one key for all nodes, and offers those changes to a later undo. */
record ClusterDefaults(Site site, Changes changes) {
    /** Runs a command, to which it adds {@code --cluster}, that gives the key this value. */
    void store(Node node, String command, String key, Object value) {
        Object before = ofCluster(node, key);
        changes.change(
                        node,
                        Scope.CLUSTER,
                        command + " --cluster" + changes.skip(),
                        storing(key, value),
                        Ruling.ACCEPTED)
                .ifPresent(output -> {
                    checkOwnValuesAreNamed(node, key, output);
                    if (!before.equals(value)) {
                        remember(node, output, key, before, value);
                    }
                });
    }

    /** Only the node that has made the change judges its undo. */
    private void remember(Node node, String output, String key, Object before, Object after) {
        changes.remember(node, output, undo -> {
            UnaryOperator<Layers> effect = storing(key, before);
            Ruling ruling = changes.ruling(List.of(node), effect)
                    .refusedIf(!ofCluster(node, key).equals(after), "its key has changed since");
            Optional<String> undone = changes.run(node, undo, ruling);
            undone.ifPresent(text -> {
                site.reach(node, Scope.CLUSTER).forEach(one -> one.expect(effect.apply(one.layers())));
                checkOwnValuesAreNamed(node, key, text);
                remember(node, text, key, after, before);
            });
            return undone.isPresent();
        });
    }

    private void checkOwnValuesAreNamed(Node node, String key, String output) {
        site.reach(node, Scope.CLUSTER).stream()
                .filter(one -> one.layers().own().containsKey(key))
                .forEach(one -> assertThat(output).contains("broker=" + one.id() + " keeps its own value"));
    }

    private static Object ofCluster(Node node, String key) {
        return node.layers().cluster().getOrDefault(key, Layers.UNSET);
    }

    private static UnaryOperator<Layers> storing(String key, Object value) {
        return layers -> layers.storing(Scope.CLUSTER, Map.of(key, value));
    }
}
