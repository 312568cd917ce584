package io.gregor.http.internal;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.security.CertificateRow;
import io.gregor.shared.jmx.CertificateMetrics;
import io.gregor.shared.jmx.PlatformBeans;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.utils.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The key store of the https listeners, as an MBean. Shared: any thread; its owner orders registration and removal. */
final class CertificateBean extends StandardMBean implements CertificateMetrics {
    private static final Logger LOGGER = LoggerFactory.getLogger(OpenListeners.class);
    private static final String NAME =
            "io.gregor:type=Certificates,listener=" + ServerCertificate.LISTENER + ",store=key";

    private final Supplier<List<CertificateRow>> rows;
    private volatile boolean isRegistered;

    CertificateBean(Supplier<List<CertificateRow>> rows) {
        super(CertificateMetrics.class, false);
        this.rows = rows;
    }

    /** Registers it, unless the settings exclude it, or a Kafka listener with the same name and keys has done so. */
    void show(NodeConfig config) {
        try {
            ObjectName name = new ObjectName(NAME);
            if (JmxReporter.compilePredicate(config.values().originals()).test(NAME)
                    && !ManagementFactory.getPlatformMBeanServer().isRegistered(name)) {
                PlatformBeans.replace(name, this);
                isRegistered = true;
            }
        } catch (JMException fault) {
            LOGGER.warn("MBean could not be registered: name={}", NAME, fault);
        }
    }

    void hide() {
        try {
            if (isRegistered) {
                isRegistered = false;
                PlatformBeans.remove(new ObjectName(NAME));
            }
        } catch (JMException fault) {
            LOGGER.warn("MBean could not be removed: name={}", NAME, fault);
        }
    }

    @Override
    public long getExpiresInMs() {
        return getExpiresAtMs() - Time.SYSTEM.milliseconds();
    }

    @Override
    public long getExpiresAtMs() {
        return rows.get().stream().mapToLong(CertificateRow::notAfterMs).min().orElse(Long.MAX_VALUE);
    }

    @Override
    public long getReadAtMs() {
        return rows.get().stream().mapToLong(CertificateRow::readMs).findAny().orElse(0);
    }

    @Override
    public int getCertificates() {
        return rows.get().size();
    }

    @Override
    public String getProblem() {
        return rows.get().stream().map(CertificateRow::problem).findAny().orElse("");
    }
}
