package io.gregor.itest.operator.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.itest.operator.text.Text;
import java.util.Map;
import java.util.Objects;
import org.osgi.framework.BundleContext;

/** Responds with its version, that of its library, and a word whose key has another name in each version. Immutable. */
public final class Quoter implements RequestHandler {
    private final String text;

    public Quoter(BundleContext context, Map<String, Object> values) {
        int version = context.getBundle().getVersion().getMajor();
        Object word = Objects.requireNonNull(values.get("word" + version), "it lacks its key");
        text = version + " " + Text.majorVersion() + " " + word;
    }

    @Override
    public void handle(Request request) {
        request.respondBytes(UTF_8.encode(text));
    }
}
