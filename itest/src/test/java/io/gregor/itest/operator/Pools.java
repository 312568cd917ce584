package io.gregor.itest.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Resizes the pools of processors and request handlers, and counts their threads in the JVM. */
record Pools(Site site, Changes changes, OpenListeners open) implements Subject {
    static final String PROCESSORS = "num.network.threads";
    static final String HANDLERS = "num.io.threads";
    static final List<Integer> SIZES = List.of(1, 2, 3, 4, 5);

    @Override
    public List<Step> steps() {
        return List.of(
                resize("processors:set", PROCESSORS),
                resize("handlers:threads", HANDLERS),
                resizeAll("processors:set", PROCESSORS),
                resizeAll("handlers:threads", HANDLERS));
    }

    private Step resize(String command, String key) {
        return Step.command(command, 3, node -> {
            int size = site.dice().pick(SIZES);
            changes.store(node, Scope.NODE, command + " " + size, node.layers().wanting(key, size), Ruling.ACCEPTED);
        });
    }

    private Step resizeAll(String command, String key) {
        return Step.live(command + " --cluster", 2, node -> {
            int size = site.dice().pick(SIZES);
            new ClusterDefaults(site, changes).store(node, command + " " + size, key, size);
        });
    }

    @Override
    public Ruling judge(Node node, Layers before, Layers after) {
        Ruling ruling = Ruling.ACCEPTED;
        if (!node.isUp()) {
            return ruling;
        }
        for (String key : List.of(PROCESSORS, HANDLERS)) {
            ruling = ruling.refusedIf(isLeap(before.value(key), after.value(key)), key + " leaves half to double");
        }
        for (String name : before.listeners().keySet()) {
            boolean leaps = after.listeners().containsKey(name)
                    && isLeap(before.value(name, PROCESSORS), after.value(name, PROCESSORS));
            ruling = open.of(node).containsKey(name)
                    ? ruling.refusedIf(leaps, "the processors of " + name + " leave half to double")
                    : ruling.unspecifiedIf(leaps, "a waiting listener may have no pool");
        }
        return ruling;
    }

    private static boolean isLeap(Object from, Object to) {
        return (int) to < (int) from / 2 || (int) to > (int) from * 2;
    }

    @Override
    public void check(Node node) {
        Layers layers = node.layers();
        List<String> threads = node.threads("data-plane-kafka-");
        checkCount(node, threads, "request-handler", 2 * (int) layers.value(HANDLERS)); // each role has a pool
        String processors = "network-thread-" + node.id() + "-";
        checkCount(node, threads, processors + ServerProperties.INTER_BROKER, (int) layers.value(PROCESSORS));
        for (String name : Listener.NAMES) {
            if (open.of(node).containsKey(name)) {
                checkCount(node, threads, processors + name, (int) layers.value(name, PROCESSORS));
            } else if (!layers.listeners().containsKey(name)) {
                checkCount(node, threads, processors + name, 0);
            }
        }
    }

    private static void checkCount(Node node, List<String> threads, String pool, int size) {
        assertThat(threads.stream().filter(name -> name.contains(pool)))
                .as("pool=%s of %s", pool, node)
                .hasSize(size);
    }
}
