package io.gregor.shell.internal.listener;

import static io.gregor.shell.Typed.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.security.CertificateRow;
import io.gregor.internal.security.Certificates;
import io.gregor.internal.transport.ListenerState;
import io.gregor.internal.transport.TransportView;
import io.gregor.internal.transport.TransportView.ListenerRow;
import io.gregor.shell.DocumentedNames;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CertificateCommandsTest {

    private record FakeCertificates(List<CertificateRow> rows) implements Certificates {
        @Override
        public String reload(String listener, String who) {
            return "listener=" + listener + " read again";
        }
    }

    private final CertificateReload certificates = new CertificateReload();
    private final CertificateCommands commands = new CertificateCommands(certificates, new ListenerCluster(), null);

    @Test
    void showsHowLongCertificatesLast() {
        long nowMs = System.currentTimeMillis();
        certificates.all = List.of(new FakeCertificates(List.of(
                row("SSL", "key store", nowMs + TimeUnit.DAYS.toMillis(3) + TimeUnit.HOURS.toMillis(1) + 60_000, ""),
                row("SSL", "trust store", nowMs - 1, "file is gone"))));

        assertThat(commands.list(List.of("store=key")).text())
                .contains(" 3d01h ", " key ", " CN=a ")
                .doesNotContain("trust");
        DocumentedNames.check("certificate:list", commands.list(List.of()));
        assertThat(commands.list(List.of("store=trust")).text()).contains(" expired ", "file is gone");
    }

    @Test
    void reloadsTheListenerThatIsNamed() {
        certificates.all = List.of(
                new FakeCertificates(List.of()),
                new FakeCertificates(
                        List.of(row("SSL", "key store", Long.MAX_VALUE, ""), row("SSL", "trust store", 0, ""))));

        assertThat(commands.reload(words(commands, "reload", "ssl")).text()).isEqualTo("listener=SSL read again");
        assertThatThrownBy(() -> commands.reload(words(commands, "reload", "OTHER")))
                .hasMessage("no listener=OTHER with certificates, certificate:list shows those that have some");
    }

    @Test
    void aReloadWarnsOfACertificateThatHasExpired() {
        certificates.all = List.of(new FakeCertificates(List.of(row("SSL", "key store", 0, ""))));

        assertThat(commands.reload(words(commands, "reload", "ssl")).warnings())
                .singleElement()
                .asString()
                .contains("listener=SSL", "has expired");
    }

    @Test
    void aListenerThatWaitsIsRefusedWithItsCause() {
        ListenerRow row = new ListenerRow("SSL", "SSL", "b3", 9094, ListenerState.WAITING, 0, 0, "no key store");
        certificates.transport = (TransportView) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {TransportView.class}, (self, any, none) -> List.of(row));

        assertThatThrownBy(() -> commands.reload(words(commands, "reload", "ssl")))
                .hasMessageStartingWith("listener=SSL is waiting: no key store");
        assertThatThrownBy(() -> certificates.check("SSL", ", so add --skip 3"))
                .hasMessageContainingAll("is waiting: no key store", "--skip 3");
    }

    private static CertificateRow row(String listener, String store, long notAfterMs, String problem) {
        return new CertificateRow(listener, store, "a", "CN=a", "CN=ca", "1f", 0, notAfterMs, "/x", 0, problem);
    }
}
