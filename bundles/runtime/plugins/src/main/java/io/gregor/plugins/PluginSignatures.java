package io.gregor.plugins;

import io.gregor.internal.node.NodeFaults;
import io.gregor.plugins.internal.jar.JarCheck;
import io.gregor.plugins.internal.jar.SignatureRule;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the signature check for jars, if the operator has configured a truststore. It activates before the first jar
 * is installed, and therefore before the node reads its configuration. If the truststore is unusable, the node refuses
 * to start. Immutable.
 */
@Component(service = PluginSignatures.class)
public final class PluginSignatures {
    private static final Logger LOGGER = LoggerFactory.getLogger(PluginDeployer.class);

    private final SignatureRule rule;
    private final boolean isFirst;

    /** Reads the truststore. If it has become unusable while the node runs, only jars are refused. */
    @Activate
    public PluginSignatures(BundleContext context, @Reference DeployedBundles deployed) {
        isFirst = deployed.state().start().settings().get() == null;
        rule = SignatureRule.of(context::getProperty, deployed.state().start().settings());
        if (!isFirst && !rule.fault().isEmpty()) {
            LOGGER.error("all further plugins and updates are refused: {}", rule.fault());
        }
    }

    /** The check that each jar must pass. */
    JarCheck check() {
        return rule.check();
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindFaults(NodeFaults faults) {
        if (isFirst && !rule.fault().isEmpty()) {
            faults.refuseStart(rule.fault());
        }
    }

    void unbindFaults(NodeFaults faults) {}
}
