package io.gregor.itest.plugins.plain;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.slf4j.LoggerFactory;

/** One plugin of each kind that the node replaces in a way of its own. Each shows its {@link Edition}. */
public final class KafkaPlugins {
    private KafkaPlugins() {}

    /** Refuses every topic, with the version as the reason. */
    public static final class Policy implements CreateTopicPolicy {
        @Override
        public void configure(Map<String, ?> values) {
            LoggerFactory.getLogger(Policy.class).info("policy of edition={}", Edition.name());
            Edition.configure("policy");
        }

        @Override
        public void validate(RequestMetadata topic) {
            throw new PolicyViolationException(Edition.name());
        }

        @Override
        public void close() {}
    }

    /** Accepts the version as the password. */
    public static final class Login implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> values, String mechanism, List<AppConfigurationEntry> entries) {
            Edition.configure("login");
        }

        @Override
        public void handle(Callback[] callbacks) {
            for (Callback callback : callbacks) {
                if (callback instanceof PlainAuthenticateCallback plain) {
                    plain.authenticated(new String(plain.password()).equals(Edition.name()));
                }
            }
        }

        @Override
        public void close() {}
    }

    /** Holds a port of the loopback address, as reporters for Prometheus do. */
    public static final class Reporter implements MetricsReporter {
        private ServerSocket port;

        @Override
        public void configure(Map<String, ?> values) {
            Edition.configure("reporter");
            try {
                port = new ServerSocket(
                        Integer.parseInt((String) values.get("reporter.port")), 1, InetAddress.getLoopbackAddress());
            } catch (IOException taken) {
                throw new UncheckedIOException(taken);
            }
        }

        @Override
        public void init(List<KafkaMetric> metrics) {
            Edition.tell("reports");
        }

        @Override
        public void metricChange(KafkaMetric metric) {}

        @Override
        public void metricRemoval(KafkaMetric metric) {}

        @Override
        public void close() {
            Utils.closeQuietly(port, "port");
        }
    }

    /** Limits nobody, and tells the quotas that it is given. */
    public static final class Quotas implements ClientQuotaCallback {
        @Override
        public void configure(Map<String, ?> values) {
            Edition.configure("quotas");
        }

        @Override
        public Map<String, String> quotaMetricTags(ClientQuotaType type, KafkaPrincipal principal, String clientId) {
            return Map.of();
        }

        @Override
        public Double quotaLimit(ClientQuotaType type, Map<String, String> tags) {
            return null;
        }

        @Override
        public void updateQuota(ClientQuotaType type, ClientQuotaEntity entity, double value) {
            Edition.tell("quota=" + value);
        }

        @Override
        public void removeQuota(ClientQuotaType type, ClientQuotaEntity entity) {}

        @Override
        public boolean quotaResetRequired(ClientQuotaType type) {
            return false;
        }

        @Override
        public void close() {}
    }
}
