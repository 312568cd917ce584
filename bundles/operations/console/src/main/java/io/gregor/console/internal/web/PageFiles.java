package io.gregor.console.internal.web;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the files of the page from the bundle's folder {@code page}. They hold nothing about the node. Immutable. */
final class PageFiles {
    private static final int MOVED = 302;
    private static final Pattern FILE = Pattern.compile(Routes.PAGE + "/((?:[a-z]+/)?[a-z-]+\\.(html|js|css|svg))");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private PageFiles() {}

    static void send(Call call) throws IOException {
        if (!call.method().equals("GET") && !call.method().equals("HEAD")) {
            call.setHeader("Allow", "GET, HEAD");
            throw new Refusal(Refusal.WRONG_METHOD, "use GET or HEAD");
        }
        if (call.path().equals(Routes.PAGE)) {
            call.setHeader("Location", Routes.PAGE.substring(1) + "/");
            call.send(MOVED, "text/plain", new byte[0]);
            return;
        }
        Matcher file = FILE.matcher(call.path().equals(Routes.PAGE + "/") ? call.path() + "index.html" : call.path());
        try (InputStream content =
                file.matches() ? PageFiles.class.getResourceAsStream("/page/" + file.group(1)) : null) {
            if (content == null) {
                throw new Refusal(Refusal.NOT_FOUND, "no such file, the console is at " + Routes.PAGE + "/");
            }
            call.send(Call.OK, TYPES.get(file.group(2)) + "; charset=utf-8", content.readAllBytes());
        }
    }
}
