package io.gregor.plugins.internal.switching;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.osgi.service.component.runtime.dto.UnsatisfiedReferenceDTO;

/** Checks whether all components of a started bundle are ready, and explains why not. Owned by the deployer thread. */
public final class ReadinessCheck {
    private static final String LOG_HAS_MORE =
            "fix the bundle and deploy it again; the logger of the component's class has the stack trace at DEBUG";

    /** References in constructor parameters have numbers instead of names. */
    private static final String OF_CONSTRUCTOR = "$";

    private final ServiceComponentRuntime runtime;
    private final ActivatedServices activated;

    public ReadinessCheck(ServiceComponentRuntime runtime, ActivatedServices activated) {
        this.runtime = runtime;
        this.activated = activated;
    }

    /**
     * Activates the bundle's services and checks that all its components are satisfied.
     *
     * @param excused the names of the components that may be unsatisfied
     */
    public BundleReadiness check(Bundle bundle, Set<String> excused) {
        if (bundle.getState() != Bundle.ACTIVE) {
            return BundleReadiness.failed("the bundle has stopped by itself", "see the log for what stopped it");
        }
        ServiceReference<?> withoutObject;
        try {
            withoutObject = activated.hold(bundle).orElse(null);
        } catch (PluginCalls.Stuck stuck) {
            return BundleReadiness.failed(stuck.reason(), PluginCalls.Stuck.ADVICE);
        }
        BundleReadiness worst = BundleReadiness.READY;
        for (ComponentDescriptionDTO component : enabled(bundle)) {
            BundleReadiness readiness = check(component, excused);
            if (readiness.kind() == BundleReadiness.Kind.FAILED) {
                return readiness;
            }
            worst = readiness.isReady() ? worst : readiness;
        }
        if (withoutObject != null && withoutObject.getBundle() != null) {
            return BundleReadiness.failed("service has no object: service=" + withoutObject, LOG_HAS_MORE);
        }
        return worst;
    }

    /** The names of the enabled components that are not ready. */
    Set<String> unsatisfied(Bundle bundle) {
        Set<String> names = new TreeSet<>();
        for (ComponentDescriptionDTO component : enabled(bundle)) {
            if (!check(component, Set.of()).isReady()) {
                names.add(component.name);
            }
        }
        return names;
    }

    /** The components of a bundle that are enabled. */
    public List<ComponentDescriptionDTO> enabled(Bundle bundle) {
        return runtime.getComponentDescriptionDTOs(bundle).stream()
                .filter(runtime::isComponentEnabled)
                .toList();
    }

    /** The classes of a bundle's components, enabled or not. */
    public Set<String> classes(Bundle bundle) {
        Set<String> names = new TreeSet<>();
        runtime.getComponentDescriptionDTOs(bundle).forEach(one -> names.add(one.implementationClass));
        return names;
    }

    private BundleReadiness check(ComponentDescriptionDTO component, Set<String> excused) {
        List<BundleReadiness> waiting = new ArrayList<>();
        for (ComponentConfigurationDTO one : runtime.getComponentConfigurationDTOs(component)) {
            switch (one.state) {
                case ComponentConfigurationDTO.SATISFIED, ComponentConfigurationDTO.ACTIVE -> {}
                case ComponentConfigurationDTO.FAILED_ACTIVATION -> {
                    return BundleReadiness.failed(
                            "component=" + component.name + " cannot be activated: "
                                    + RootCause.line(Objects.requireNonNullElse(one.failure, "")),
                            LOG_HAS_MORE);
                }
                case ComponentConfigurationDTO.UNSATISFIED_REFERENCE -> waiting.add(references(component, one));
                default ->
                    waiting.add(BundleReadiness.waiting(
                            "component=" + component.name + " waits for its configuration",
                            "give it a configurationPolicy that needs none: read NodeConfig or a file instead"));
            }
        }
        return waiting.isEmpty() || excused.contains(component.name) ? BundleReadiness.READY : waiting.get(0);
    }

    private static BundleReadiness references(ComponentDescriptionDTO component, ComponentConfigurationDTO one) {
        StringBuilder text = new StringBuilder("component=" + component.name + " waits for");
        for (UnsatisfiedReferenceDTO missing : one.unsatisfiedReferences) {
            if (!missing.name.startsWith(OF_CONSTRUCTOR)) {
                text.append(" reference=").append(missing.name);
            }
            text.append(service(component, missing));
        }
        return BundleReadiness.waiting(
                text.toString(), "deploy a bundle that offers it, or make the reference optional");
    }

    private static String service(ComponentDescriptionDTO component, UnsatisfiedReferenceDTO missing) {
        for (var reference : component.references) {
            if (reference.name.equals(missing.name)) {
                String target = missing.target == null ? "" : " target=" + missing.target;
                return " service=" + reference.interfaceName + target;
            }
        }
        return "";
    }
}
