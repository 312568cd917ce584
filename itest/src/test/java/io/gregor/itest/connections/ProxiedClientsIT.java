package io.gregor.itest.connections;

import static io.gregor.itest.cluster.Waits.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.shipped.Operator;
import io.gregor.itest.update.NextRelease;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A listener takes the client's address from the PROXY header of 127.0.0.2 alone. {@code .ci/clients} has a real HAProxy. */
class ProxiedClientsIT {
    private static final String PROXY = "127.0.0.2";
    private static final String KEY = "gregor.proxy.protocol.addresses";

    @Test
    void aclsLimitsAndListsSeeTheRealClient(@TempDir Path home) throws Exception {
        try (GregorProcess node = GregorProcess.start(
                        home,
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found=true",
                        "max.connections.per.ip.overrides=10.0.0.1:1");
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
                RawClient earlier = RawClient.connect(PROXY, "127.0.0.1", node.port())) {
            Waits.get(admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                            new AccessControlEntry(
                                    "User:ANONYMOUS", "10.0.0.1", AclOperation.DESCRIBE, AclPermissionType.ALLOW))))
                    .all());
            soon().until(() -> !isAllowed(earlier));
            Operator operator = new Operator(home);
            assertThat(operator.refusal("listener:set PLAINTEXT " + KEY + "=balancer"))
                    .contains("IP addresses or ranges");
            operator.run("listener:set PLAINTEXT " + KEY + "=" + PROXY);
            assertThat(isAllowed(earlier))
                    .as("an earlier connection stays as it is")
                    .isFalse();

            try (RawClient slow = sending(node, PROXY, "PROXY TC");
                    RawClient allowed = sending(node, PROXY, header("10.0.0.1"))) {
                assertThat(isAllowed(allowed)).isTrue();
                slow.sendBytes(header("10.0.0.2").substring("PROXY TC".length()).getBytes(UTF_8));
                assertThat(isAllowed(slow)).isFalse();
                operator.run("update:apply "
                        + NextRelease.in(home, "9.0.1")
                                .changing(List.of("transport"))
                                .directory() + " --for 100ms");
                assertThat(isAllowed(allowed))
                        .as("after an update of the transport")
                        .isTrue();
                assertThat(operator.run("connection:list")).contains("10.0.0.1:50000");
                assertClosed(sending(node, PROXY, header("10.0.0.1")));
                soon().until(() -> node.logText().contains("per.ip is reached listener=PLAINTEXT client=10.0.0.1"));
            }
            assertClosed(sending(node, "127.0.0.3", header("10.0.0.3")));
            assertClosed(sending(node, PROXY, "\0\0\0\20 no header at all"));
            assertThat(node.loggedErrors()).isEmpty();
        }
    }

    private static String header(String client) {
        return "PROXY TCP4 " + client + " 10.9.9.9 50000 9092\r\n";
    }

    private static RawClient sending(GregorProcess node, String from, String text) throws IOException {
        RawClient client = RawClient.connect(from, "127.0.0.1", node.port());
        client.sendBytes(text.getBytes(UTF_8));
        return client;
    }

    private static boolean isAllowed(RawClient client) throws IOException {
        return !client.call(new MetadataRequest.Builder(List.of("orders"), false).build(), 1)
                .errorCounts()
                .containsKey(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    private static void assertClosed(RawClient client) throws IOException {
        try (client) {
            assertThat(client.isClosedByPeer()).isTrue();
        }
    }
}
