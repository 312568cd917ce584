package io.gregor.tools.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prepares the running cluster for new values, or refuses them. It can be repeated. Owned by the main thread. */
record BeforeChange(Release release, String controllers) {
    private static final int SECRET_BYTES = 32;

    void run() throws IOException, InterruptedException {
        JsonNode present = release.api().get(release.configMap()).path("data");
        String voters = present.path("controllers").asText(controllers);
        if (!voters.equals(controllers)) {
            throw new IllegalStateException("controllers=" + controllers
                    + " cannot change, because the quorum is static; keep controllers=" + voters);
        }
        createSecret();
        // Without the hooks, Kubernetes has added this default. It forbids OnDelete, and no server-side apply removes
        // it.
        release.api()
                .patch(
                        release.statefulSet(),
                        Map.of("spec", Map.of("updateStrategy", Collections.singletonMap("rollingUpdate", null))));
        int nodes = (int) present.properties().stream()
                .filter(file -> file.getKey().endsWith(".properties"))
                .count();
        if (nodes > release.replicas()) {
            decommission(nodes, present.path("shipped-plugins").asText());
        } else if (nodes > 0 && nodes < release.replicas()) {
            release.api().annotate(release.configMap(), Release.BALANCE, "due");
        }
    }

    /** A template cannot keep a random value under Argo CD, which has no {@code lookup}. */
    private void createSecret() throws IOException, InterruptedException {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        release.api()
                .create(
                        "secrets",
                        Map.of(
                                "metadata",
                                Map.of("name", release.name() + "-cluster"),
                                "stringData",
                                Map.of("GREGOR_CLUSTER_SECRET", HexFormat.of().formatHex(secret))));
    }

    /** A pod that has never been scheduled has no broker. */
    private void decommission(int nodes, String plugins) throws IOException, InterruptedException {
        if (plugins.lines().noneMatch("balance"::equals)) {
            throw new IllegalStateException("replicas=" + release.replicas()
                    + " would delete nodes with their data; first upgrade with replicas=" + nodes
                    + " and balance among the shippedPlugins");
        }
        release.awaitNo(() -> release.unreadyBeside(-1));
        String brokers = release.output(0, "gregor shell node:list -o json");
        List<Integer> registered = ApiServer.JSON.readTree(brokers).findValues("node").stream()
                .map(JsonNode::asInt)
                .toList();
        if (!registered.contains(0)) {
            throw new IOException("node:list does not show the nodes");
        }
        String surplus = IntStream.range(release.replicas(), nodes)
                .filter(registered::contains)
                .mapToObj(id -> " " + id)
                .collect(Collectors.joining());
        if (!surplus.isEmpty()) {
            release.order("node:decommission" + surplus);
        }
    }
}
