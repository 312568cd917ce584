package io.gregor.itest.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.itest.ShellSocket;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Collects what a node shows. It asks the node for its commands and routes, so a new one is covered too. Over HTTP it
 * is the node's own user, who has all rights. Owned by the test thread.
 */
final class NodeOutputs {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SESSION = "/api/session";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path home;
    private final String address;
    private String sessionKey = "none";

    NodeOutputs(Path home) throws IOException, InterruptedException {
        this.home = home;
        String[] opened = shell("console:open").strip().split("/console/#token=", 2);
        address = opened[0];
        sessionKey = JSON.readTree(send("POST", SESSION, Map.of("token", opened[1])))
                .required("key")
                .asText();
    }

    /**
     * Each command's output without arguments, as a dry run where it has one; then those about single things.
     *
     * @param notRequested the keys that are not asked for by name, which would be a request for their values
     */
    String commands(List<String> notRequested) throws IOException {
        List<String> calls = new ArrayList<>();
        for (String command : shell("shell:complete").lines().toList()) {
            String help = shell("help " + command);
            String call = command + (help.contains("[--dry-run]") ? " --dry-run" : "");
            calls.add(call);
            if (help.contains("[-o json]")) {
                calls.add(call + " -o json");
            }
        }
        keys().stream().filter(key -> !notRequested.contains(key)).forEach(key -> calls.add("config:show " + key));
        for (String change : values("change:list", "id")) {
            calls.addAll(List.of("change:show " + change, "change:undo --dry-run " + change));
        }
        calls.addAll(List.of("plugin:show example-masking.jar", "felix:inspect capability service"));
        shell("scr:list")
                .lines()
                .filter(line -> line.contains(" in bundle "))
                .forEach(line -> calls.add("scr:info " + line.strip().split(" ")[0]));
        return calls.stream().map(call -> "$ " + call + "\n" + shell(call)).collect(Collectors.joining("\n"));
    }

    /** Each route of the API, those about single things, and the paths beside the API. */
    String routes() throws IOException, InterruptedException {
        StringBuilder all = new StringBuilder();
        for (var path :
                JSON.readTree(get("/api/openapi.json")).required("paths").properties()) {
            all.append("\n$ " + path.getKey() + "\n")
                    .append(path.getValue().has("get") ? get(path.getKey()) : post(path.getKey(), "--dry-run"));
        }
        for (String key : keys()) {
            all.append(get("/api/config/show", key)).append(post("/api/config/unset", key, "--dry-run"));
        }
        for (String change : values("change:list", "id")) {
            all.append(get("/api/change/show", change));
        }
        for (String path : List.of("/metrics", "/livez", "/readyz", "/console/")) {
            all.append('\n').append(get(path));
        }
        return all.toString();
    }

    /** Passes on each file below the folder with its content. One that vanishes meanwhile is left out. */
    static void files(Path folder, List<Path> leftOut, BiConsumer<Path, String> each) throws IOException {
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    if (attributes.isRegularFile() && leftOut.stream().noneMatch(file::startsWith)) {
                        each.accept(file, Files.readString(file, StandardCharsets.ISO_8859_1));
                    }
                    return FileVisitResult.CONTINUE;
                } catch (IOException fault) {
                    return visitFileFailed(file, fault);
                }
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException fault) {
                assertThat(fault).isInstanceOf(NoSuchFileException.class);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    String get(String path, String... arguments) throws IOException, InterruptedException {
        List<String> query = new ArrayList<>();
        for (String argument : arguments) {
            query.add("arg=" + URLEncoder.encode(argument, StandardCharsets.UTF_8));
        }
        return send("GET", query.isEmpty() ? path : path + "?" + String.join("&", query), Map.of());
    }

    String post(String path, String... arguments) throws IOException, InterruptedException {
        return send("POST", path, Map.of("arguments", arguments));
    }

    private String send(String method, String path, Map<String, ?> body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + path))
                .header("Authorization", "Bearer " + sessionKey)
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s %s", method, path).isNotIn(401, 404);
        return response.body();
    }

    private List<String> keys() throws IOException {
        return values("config:show", "key");
    }

    private List<String> values(String command, String field) throws IOException {
        JsonNode result = JSON.readTree(shell(command + " -o json"));
        return result.findValuesAsText(field);
    }

    private String shell(String command) {
        return ShellSocket.call(home, command).output();
    }
}
