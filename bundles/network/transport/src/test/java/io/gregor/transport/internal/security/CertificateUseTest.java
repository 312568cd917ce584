package io.gregor.transport.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.security.PresentedCertificates;
import io.gregor.shared.tls.HostNames;
import io.gregor.testing.FakeNodeConfig;
import java.io.IOException;
import java.io.InputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateUseTest {
    private static final X509Certificate NAMED = read("named");
    private static final Instant VALID = NAMED.getNotBefore().toInstant();
    private static final String DIRECT = "127.0.0.1:1";

    private record Presented(List<X509Certificate> certificates, boolean verifiesHostNames, List<String> differences)
            implements PresentedCertificates {
        @Override
        public String certificateRequest() {
            return "";
        }
    }

    @ParameterizedTest
    @CsvSource({
        "named, OTHER.invalid, true",
        "named, other.invalid., true",
        "named, b1.example.com, true",
        "named, a.b1.example.com, false",
        "named, example.com, false",
        "named, subject.example.org, false",
        "named, 127.0.0.9, true",
        "named, 127.0.0.1, false",
        "named, ::9, true",
        "subject-only, subject.example.org, true",
        "subject-only, b1.example.com, false"
    })
    void comparesHostsAsClientsDo(String certificate, String host, boolean fits) {
        assertThat(HostNames.fit(read(certificate), host)).isEqualTo(fits);
    }

    @Test
    void refusesWhatTheBrokersWouldRejectUnlessItIsInEffect() {
        CertificateUse wrong = use("IN", DIRECT, true);

        assertThatThrownBy(() -> wrong.judge(withoutTls("IN"), VALID))
                .hasMessageContaining("inter-broker listener=IN is advertised with host=127.0.0.1");
        assertThatThrownBy(() -> wrong.judge(use("IN", DIRECT, false), VALID)).hasMessageContaining("would reject it");
        assertThat(wrong.judge(wrong, VALID)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"OUT, 127.0.0.1:1, true", "IN, 127.0.0.1:1, false", "IN, 192.0.2.77:1, true"})
    void onlyWarnsOfAHostThatMayWork(String listener, String interBroker, boolean verifies) {
        assertThat(use(listener, interBroker, verifies).judge(withoutTls(listener), VALID))
                .singleElement()
                .asString()
                .contains("listener=" + listener, "which its certificate does not name");
    }

    @Test
    void warnsOfANewCertificateThatIsNotValidNow() {
        CertificateUse next = use("IN", "127.0.0.9:1", true);
        Instant late = NAMED.getNotAfter().toInstant().plusSeconds(1);

        assertThat(next.judge(withoutTls("IN"), VALID)).isEmpty();
        assertThat(next.judge(withoutTls("IN"), late))
                .singleElement()
                .asString()
                .contains("has expired");
        assertThat(next.judge(withoutTls("IN"), Instant.EPOCH))
                .singleElement()
                .asString()
                .contains("not valid before");
        assertThat(next.judge(next, late)).isEmpty();
    }

    @Test
    void warnsOfALimitOnClientsOnlyWhenItIsNew() {
        CertificateUse limited =
                new CertificateUse(config(DIRECT), "OUT", new Presented(List.of(), true, List.of("only RSA")));

        assertThat(limited.judge(withoutTls("OUT"), VALID)).containsExactly("listener=OUT: only RSA");
        assertThat(limited.judge(limited, VALID)).isEmpty();
    }

    private static CertificateUse use(String listener, String interBroker, boolean verifies) {
        return new CertificateUse(config(interBroker), listener, new Presented(List.of(NAMED), verifies, List.of()));
    }

    private static CertificateUse withoutTls(String listener) {
        return CertificateUse.of(config(DIRECT), listener, null);
    }

    private static NodeConfig config(String interBroker) {
        return FakeNodeConfig.of(Map.of(
                "listeners", "IN://127.0.0.1:1,OUT://127.0.0.1:2",
                "advertised.listeners", "IN://" + interBroker + ",OUT://127.0.0.1:2",
                "listener.security.protocol.map", "IN:SSL,OUT:SSL",
                "inter.broker.listener.name", "IN"));
    }

    private static X509Certificate read(String name) {
        try (InputStream in = CertificateUseTest.class.getResourceAsStream(name + ".pem")) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        } catch (IOException | CertificateException fault) {
            throw new AssertionError(fault);
        }
    }
}
