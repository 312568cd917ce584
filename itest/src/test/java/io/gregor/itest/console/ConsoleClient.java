package io.gregor.itest.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Sends HTTP requests with exactly the given headers, also those that the JDK's clients reserve. Immutable. */
record ConsoleClient(int port, Map<String, String> headers) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int LIMIT_MS = 90_000;

    /** A response; {@code head} is in lower case. */
    record Reply(int status, String head, String body) {
        JsonNode json() throws IOException {
            return JSON.readTree(body);
        }

        /** The values of a field in the rows of a command's result. */
        List<String> column(String field) throws IOException {
            return json().required("result").findValuesAsText(field);
        }
    }

    ConsoleClient(int port) {
        this(port, Map.of("Host", "127.0.0.1:" + port, "Content-Type", "application/json", "Connection", "close"));
    }

    ConsoleClient with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new ConsoleClient(port, more);
    }

    /** Returns a client with the session that this proof begins. */
    ConsoleClient loggedIn(Map<String, String> proof) throws IOException {
        return with(
                "Authorization",
                "Bearer " + post("/api/session", proof).json().required("key").asText());
    }

    Reply get(String path) throws IOException {
        return send("GET", path, "");
    }

    Reply post(String path, Object body) throws IOException {
        return send("POST", path, JSON.writeValueAsString(body));
    }

    Reply change(String command, String... arguments) throws IOException {
        return post("/api/" + command.replace(':', '/'), Map.of("arguments", arguments));
    }

    Reply send(String method, String path, String body) throws IOException {
        StringBuilder request = new StringBuilder(method + " " + path + " HTTP/1.1\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
        request.append("Content-Length: " + body.getBytes(UTF_8).length + "\r\n\r\n" + body);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(LIMIT_MS);
            socket.getOutputStream().write(request.toString().getBytes(UTF_8));
            String[] parts = new String(socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
            return new Reply(Integer.parseInt(parts[0].split(" ")[1]), parts[0].toLowerCase(Locale.ROOT), parts[1]);
        }
    }
}
