package io.gregor.contracts.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import io.gregor.contracts.format.CompiledSchema;
import io.gregor.contracts.format.Format;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Asks a registry. No thread waits for a response. Shared: any thread; the given executor does the work. */
public final class RegistryClient {
    private static final long LIMIT_S = 5;
    private static final int MAX_RESPONSE_BYTES = 2 << 20;
    private static final int MAX_REFERENCES = 100;
    private static final Set<Integer> NO_SUCH_SUBJECT_VERSION_OR_SCHEMA = Set.of(40401, 40402, 40403);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final RegistryConfig config;
    private final Executor executor;

    /** Its thread ends when it is collected. */
    private final Supplier<HttpClient> http;

    /** A schema, and the length of its texts as a measure of its memory. */
    public record Found(CompiledSchema schema, int chars) {}

    public RegistryClient(RegistryConfig config, Executor executor) {
        this.config = config;
        this.executor = executor;
        this.http = Suppliers.memoize(() -> {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(executor);
            return (config.tls() == null ? builder : builder.sslContext(config.tls())).build();
        });
    }

    /** The latest version; empty if the subject does not exist. */
    public CompletableFuture<Optional<Found>> latest(String subject) {
        return call(path(subject) + "/versions/latest", null).thenCompose(this::compile);
    }

    /** Empty if the registry says that the subject has no such version. */
    public CompletableFuture<Optional<Found>> find(SchemaId id) {
        return call(id.path() + "?subject=" + encoded(id.subject()), null)
                .thenCompose(schema -> schema.isMissingNode()
                        ? compile(schema)
                        : isVersion(id, schema).thenCompose(is -> compile(is ? schema : JSON.missingNode())));
    }

    private CompletableFuture<Boolean> isVersion(SchemaId id, JsonNode schema) {
        return id.guid() == null
                ? call(id.path() + "/versions?subject=" + encoded(id.subject()), null)
                        .thenApply(all -> all.findValuesAsText("subject").contains(id.subject()))
                : call(
                                path(id.subject()),
                                schema.<ObjectNode>deepCopy()
                                        .retain("schema", "schemaType", "references", "metadata", "ruleSet"))
                        .thenApply(version -> !version.isMissingNode());
    }

    private CompletableFuture<Optional<Found>> compile(JsonNode schema) {
        if (schema.isMissingNode()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Map<String, String> texts = new LinkedHashMap<>();
        return references(schema, new HashSet<>(), texts)
                .thenApplyAsync(
                        all -> {
                            String text = schema.required("schema").asText();
                            return Optional.of(new Found(
                                    Format.valueOf(schema.path("schemaType").asText("AVRO"))
                                            .compile(text, texts, ""),
                                    text.length()
                                            + texts.values().stream()
                                                    .mapToInt(String::length)
                                                    .sum()));
                        },
                        executor);
    }

    /** Fetches them one after the other, and adds each after its own. */
    private CompletableFuture<Void> references(JsonNode schema, Set<String> begun, Map<String, String> texts) {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (JsonNode reference : schema.path("references")) {
            String name = reference.path("name").asText();
            all = all.thenCompose(earlier -> {
                if (begun.size() > MAX_REFERENCES) {
                    throw new IllegalArgumentException("a schema may have " + MAX_REFERENCES + " references");
                }
                return !begun.add(name)
                        ? CompletableFuture.completedFuture(null)
                        : call(
                                        path(reference.path("subject").asText()) + "/versions/"
                                                + reference.path("version").asInt(),
                                        null)
                                .thenCompose(one -> references(one, begun, texts)
                                        .thenRun(() -> texts.put(
                                                name, one.required("schema").asText())));
            });
        }
        return all;
    }

    private static String path(String subject) {
        return "/subjects/" + encoded(subject);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    /** A missing node if the registry says that there is no such thing. */
    private CompletableFuture<JsonNode> call(String path, @Nullable JsonNode posted) {
        if (config.url().isEmpty()) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(
                    "there is no registry; run config:set --cluster " + RegistryConfig.URL + "=ADDRESS"));
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        return CompletableFuture.supplyAsync(http, executor)
                .thenCompose(client -> {
                    var sent = client.sendAsync(
                            request(path, posted), HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.filter(
                                            more -> body.size() < MAX_RESPONSE_BYTES)
                                    .ifPresent(body::writeBytes)));
                    return sent.copy()
                            .orTimeout(LIMIT_S, TimeUnit.SECONDS)
                            .whenComplete((response, fault) -> sent.cancel(true));
                })
                .handleAsync(
                        (response, fault) -> {
                            if (fault != null) {
                                throw failure(
                                        path, Errors.maybeUnwrapException(fault).toString());
                            }
                            return result(path, response.statusCode(), body.toByteArray());
                        },
                        executor);
    }

    private HttpRequest request(String path, @Nullable JsonNode posted) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(config.url() + path)).header("Accept", "application/json");
        if (!config.authorization().value().isEmpty()) {
            request.header("Authorization", config.authorization().value());
        }
        if (posted != null) {
            request.header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(posted.toString()));
        }
        return request.build();
    }

    /** The 404 of a proxy or of a wrong address must not make good records bad. */
    private JsonNode result(String path, int status, byte[] body) {
        JsonNode result;
        try {
            result = JSON.readValue(body, JsonNode.class);
        } catch (IOException other) {
            throw failure(path, "status=" + status + " without JSON");
        }
        if (status == HttpURLConnection.HTTP_OK) {
            return result;
        }
        if (NO_SUCH_SUBJECT_VERSION_OR_SCHEMA.contains(result.path("error_code").asInt())) {
            return JSON.missingNode();
        }
        throw failure(path, "status=" + status);
    }

    private static IllegalArgumentException failure(String path, String what) {
        return new IllegalArgumentException(
                "the registry fails at path=" + path + ": " + what + "; check it and " + RegistryConfig.PREFIX + "*");
    }
}
