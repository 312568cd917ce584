package io.gregor.itest.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.itest.plugins.version.VersionActivator;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/** Builds and calls a plugin whose new API returns the plugin's version. Owned by the test thread. */
final class VersionPlugin {
    static final String NAME = "io.gregor.itest.versioned";

    private VersionPlugin() {}

    /** The plugin in this version. */
    static PluginJar jar(String version) {
        return PluginJar.named(NAME, version)
                .imports("io.gregor.api;version=\"[1.0,2)\"", "org.osgi.framework")
                .activator(VersionActivator.class);
    }

    /** Puts it into the node's {@code deploy/}. */
    static Path drop(Path home, String file, String version) throws IOException {
        return jar(version).writeTo(home.resolve("deploy").resolve(file));
    }

    /** The version that serves the API; empty if ApiVersions does not list the API. */
    static String served(int port) throws IOException {
        try (RawClient client = RawClient.connect(port)) {
            if (!isListed(client)) {
                return "";
            }
            ByteBuffer request = ByteBuffer.allocate(11)
                    .putShort(VersionActivator.KEY)
                    .putShort((short) 0)
                    .putInt(2)
                    .putShort((short) 0)
                    .put((byte) 0);
            client.sendFrame(request.array());
            ByteBuffer response = client.readFrame();
            response.position(Integer.BYTES + 1);
            return UTF_8.decode(response).toString();
        }
    }

    /** Whether ApiVersions lists the API. Safe during a removal, when a request to the API may close the connection. */
    static boolean isListed(int port) throws IOException {
        try (RawClient client = RawClient.connect(port)) {
            return isListed(client);
        }
    }

    private static boolean isListed(RawClient client) throws IOException {
        ApiVersionsResponse versions =
                (ApiVersionsResponse) client.call(new ApiVersionsRequest.Builder().build((short) 4), 1);
        return versions.data().apiKeys().find(VersionActivator.KEY) != null;
    }
}
