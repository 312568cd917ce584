package io.gregor.itest.operator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Edits and reloads {@code server.properties}. An edit has no effect before the next reload or start. */
record FileEdits(Site site, Changes changes) implements Subject {
    @Override
    public List<Step> steps() {
        return List.of(
                Step.anytime("edit a listener in the file", 9, this::editListener),
                Step.anytime("edit a setting in the file", 4, this::editSetting),
                Step.command(
                        "config:reload",
                        8,
                        node -> changes.change(node, Scope.NODE, "config:reload", Layers::reloaded, Ruling.ACCEPTED)));
    }

    /** Writes a node's first file, with one plain listener and one with TLS. */
    void create(Node node) {
        List<Integer> bases = site.ports().bases();
        node.expect(node.layers()
                .writing(Map.of(
                        Listener.key("APPS"),
                        new Listener(bases.get(0), Node.HOST, SecurityProtocol.PLAINTEXT),
                        Listener.key("EXTERNAL"),
                        new Listener(bases.get(1), Node.HOST, SecurityProtocol.SSL),
                        Store.KEY,
                        Store.GENERAL,
                        Pools.PROCESSORS,
                        2,
                        Pools.HANDLERS,
                        2)));
        site.script().add("printf '%s\\n' '" + String.join("' '", write(node)) + "' >" + node.file());
    }

    private void editListener(Node node) {
        String key = Listener.key(site.dice().pick(Listener.NAMES));
        List<Node> users = List.of(node);
        edit(
                node,
                key,
                node.layers().written().get(key) instanceof Listener old
                        ? site.dice()
                                .pick(List.of(
                                        old.at(site.basePort(users)),
                                        old.withOtherAdvertisedHost(),
                                        old.withOtherProtocol(),
                                        Layers.UNSET))
                        : site.listener(users));
    }

    private void editSetting(Node node) {
        Dice dice = site.dice();
        String name = dice.pick(Listener.NAMES);
        if (dice.oneIn(2)) {
            edit(node, Listener.key(name, Store.KEY), dice.oneIn(4) ? Layers.UNSET : dice.pick(Store.OF_LISTENERS));
        } else {
            edit(
                    node,
                    dice.pick(List.of(Pools.PROCESSORS, Pools.HANDLERS, Listener.key(name, Pools.PROCESSORS))),
                    dice.pick(Pools.SIZES));
        }
    }

    /** Makes an edit, unless the file would be invalid by itself or the next start unspecified. */
    void edit(Node node, String key, Object value) {
        Layers next = node.layers().writing(Map.of(key, value));
        if (next.equals(node.layers())
                || Layers.ofFile(next.written()).hasPortTwice()
                || !changes.ruling(List.of(node), any -> next).equals(Ruling.ACCEPTED)) {
            return;
        }
        List<String> before = ServerProperties.lines(site, node);
        node.expect(next);
        List<String> after = write(node);
        StringBuilder sed = new StringBuilder("sed -i " + node + "/server.properties");
        before.stream()
                .filter(line -> !after.contains(line))
                .forEach(line -> sed.append(" -e '/^" + line.substring(0, line.indexOf('=')) + "=/d'"));
        after.stream().filter(line -> !before.contains(line)).forEach(line -> sed.append(" -e '1a " + line + "'"));
        site.script().add(sed.toString());
    }

    private List<String> write(Node node) {
        List<String> lines = ServerProperties.lines(site, node);
        try {
            Files.write(node.file(), lines);
            return lines;
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
