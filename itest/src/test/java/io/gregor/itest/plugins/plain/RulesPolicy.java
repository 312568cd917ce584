package io.gregor.itest.plugins.plain;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.ServiceLoader;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Finds its rules anew for each topic, and has an MBean. Its only rule refuses all, and tells what it has found. */
public final class RulesPolicy implements CreateTopicPolicy {
    public static final String SETTINGS = "rules.txt";

    private static final String NAME = "com.acme:type=Rules";

    /** Found with {@link ServiceLoader}. */
    public interface Rule {
        String refusal() throws IOException, JMException;
    }

    /** The settings as it reads them now, and as the MBean shows them. */
    public static final class Refuse implements Rule {
        @Override
        public String refusal() throws IOException, JMException {
            return settings() + " bean="
                    + ManagementFactory.getPlatformMBeanServer().getAttribute(new ObjectName(NAME), "Settings");
        }
    }

    /** Shows the settings. */
    public interface RulesMXBean {
        String getSettings() throws IOException;
    }

    private static String settings() throws IOException {
        try (InputStream text = Thread.currentThread().getContextClassLoader().getResourceAsStream(SETTINGS)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void configure(Map<String, ?> values) {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .registerMBean((RulesMXBean) RulesPolicy::settings, new ObjectName(NAME));
            if (settings().equals("bad")) {
                throw new IllegalStateException("the rules are bad");
            }
        } catch (IOException | JMException fault) {
            throw new IllegalStateException(fault);
        }
    }

    @Override
    public void validate(RequestMetadata topic) {
        for (Rule rule : ServiceLoader.load(Rule.class)) {
            try {
                throw new PolicyViolationException(rule.refusal());
            } catch (IOException | JMException fault) {
                throw new IllegalStateException(fault);
            }
        }
    }

    @Override
    public void close() throws JMException {
        ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(NAME));
    }
}
