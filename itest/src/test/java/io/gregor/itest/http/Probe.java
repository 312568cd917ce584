package io.gregor.itest.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;

/** Asks as the kubelet does: one connection for each request. */
final class Probe {
    private Probe() {}

    /** Returns the status and the body, such as {@code 200 ready}. */
    static String get(String address) throws IOException {
        return get(open(address));
    }

    static HttpURLConnection open(String address) throws IOException {
        return (HttpURLConnection) URI.create(address).toURL().openConnection();
    }

    static String get(HttpURLConnection connection) throws IOException {
        connection.setRequestProperty("Connection", "close");
        connection.setReadTimeout(60_000);
        int status = connection.getResponseCode();
        try (InputStream body = status == 200 ? connection.getInputStream() : connection.getErrorStream()) {
            return status + " " + new String(body.readAllBytes(), UTF_8).strip();
        }
    }
}
