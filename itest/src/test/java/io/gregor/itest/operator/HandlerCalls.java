package io.gregor.itest.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.cluster.Waits;
import io.gregor.testkit.RawClient;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.awaitility.core.ConditionFactory;

/** Calls the API of a plugin from outside. */
final class HandlerCalls {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private HandlerCalls() {}

    /** The response of a running node; empty if it does not list the API. */
    static Optional<String> ifListed(Node node, short apiKey) {
        try (RawClient client = RawClient.connect(node.port())) {
            return ifListed(client, apiKey);
        } catch (IOException fault) {
            throw new AssertionError("a listed API of " + node + " does not respond: " + fault, fault);
        }
    }

    private static Optional<String> ifListed(RawClient client, short apiKey) throws IOException {
        return lists(client, apiKey) ? Optional.of(call(client, apiKey)) : Optional.empty();
    }

    /**
     * Calls the rolled-out handler of a starting node in two ways, until the node answers or ends. A client that asks for the
     * APIs first sees that the handler is missing, but may be kept waiting. One that does not ask gets the earliest response.
     *
     * @param onOpen runs whenever the node has read a request
     */
    static void checkFirstAnswers(Node node, Optional<String> expected, Runnable onOpen) {
        CompletableFuture<Void> asking = Background.run(() -> polling().until(() -> {
            try (RawClient client = RawClient.connect(node.port())) {
                assertThat(ifListed(client, RolledFile.API_KEY))
                        .as("the first answer of %s after ApiVersions", node)
                        .isEqualTo(expected);
                return true;
            } catch (IOException notYet) {
                return !node.isAlive();
            }
        }));
        polling().until(() -> {
            try (RawClient client = RawClient.connect(node.port())) {
                assertThat(Optional.of(call(client, RolledFile.API_KEY)))
                        .as("an early answer of %s", node)
                        .isEqualTo(expected);
                onOpen.run();
            } catch (IOException fault) {
                if (fault instanceof EOFException) {
                    onOpen.run();
                }
            }
            return asking.isDone();
        });
        asking.join();
    }

    private static ConditionFactory polling() {
        return Waits.soon().pollInterval(POLL_INTERVAL).atMost(GregorProcess.READY_LIMIT.multipliedBy(2));
    }

    private static boolean lists(RawClient client, short apiKey) throws IOException {
        var apis = (ApiVersionsResponse) client.call(new ApiVersionsRequest.Builder().build((short) 4), 1);
        return apis.apiVersion(apiKey) != null;
    }

    private static String call(RawClient client, short apiKey) throws IOException {
        client.sendFrame(ByteBuffer.allocate(11).putShort(apiKey).array());
        return UTF_8.decode(client.readFrame().position(Integer.BYTES + 1)).toString();
    }
}
