package io.gregor.tools.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;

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
        new Scaling(release).prepare(nodes);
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
}
