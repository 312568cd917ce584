package io.gregor.plugins.internal.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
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

    ReadinessCheck(ServiceComponentRuntime runtime, ActivatedServices activated) {
        this.runtime = runtime;
        this.activated = activated;
    }

    /**
     * Activates the bundle's services and checks that all its components are satisfied.
     *
     * @param previous the bundle that it replaces; components that are also unsatisfied there are ignored
     */
    public Readiness check(Bundle bundle, @Nullable Bundle previous) {
        return checkExcept(bundle, previous == null ? Set.of() : unsatisfied(previous));
    }

    /** Like {@link #check}, with the names of the components that may be unsatisfied. */
    public Readiness checkExcept(Bundle bundle, Set<String> excused) {
        if (bundle.getState() != Bundle.ACTIVE) {
            return Readiness.failed("the bundle has stopped by itself", "see the log for what stopped it");
        }
        ServiceReference<?> withoutObject;
        try {
            withoutObject = activated.hold(bundle).orElse(null);
        } catch (PluginCalls.Stuck stuck) {
            return Readiness.failed(stuck.reason(), PluginCalls.Stuck.ADVICE);
        }
        Readiness worst = Readiness.READY;
        for (ComponentDescriptionDTO component : enabled(bundle)) {
            Readiness readiness = check(component, excused);
            if (readiness.kind() == Readiness.Kind.FAILED) {
                return readiness;
            }
            worst = readiness.kind() == Readiness.Kind.READY ? worst : readiness;
        }
        if (withoutObject != null && withoutObject.getBundle() != null) {
            return Readiness.failed("service has no object: service=" + withoutObject, LOG_HAS_MORE);
        }
        return worst;
    }

    /** The names of the enabled components that are not ready. */
    public Set<String> unsatisfied(Bundle bundle) {
        Set<String> names = new TreeSet<>();
        for (ComponentDescriptionDTO component : enabled(bundle)) {
            if (check(component, Set.of()).kind() != Readiness.Kind.READY) {
                names.add(component.name);
            }
        }
        return names;
    }

    /** The components of a bundle that are enabled. */
    List<ComponentDescriptionDTO> enabled(Bundle bundle) {
        return runtime.getComponentDescriptionDTOs(bundle).stream()
                .filter(runtime::isComponentEnabled)
                .toList();
    }

    private Readiness check(ComponentDescriptionDTO component, Set<String> excused) {
        List<Readiness> waiting = new ArrayList<>();
        for (ComponentConfigurationDTO one : runtime.getComponentConfigurationDTOs(component)) {
            switch (one.state) {
                case ComponentConfigurationDTO.SATISFIED, ComponentConfigurationDTO.ACTIVE -> {}
                case ComponentConfigurationDTO.FAILED_ACTIVATION -> {
                    return Readiness.failed(
                            "component=" + component.name + " cannot be activated: "
                                    + RootCause.line(Objects.requireNonNullElse(one.failure, "")),
                            LOG_HAS_MORE);
                }
                case ComponentConfigurationDTO.UNSATISFIED_REFERENCE -> waiting.add(references(component, one));
                default ->
                    waiting.add(Readiness.waiting(
                            "component=" + component.name + " waits for its configuration",
                            "give it a configurationPolicy that needs none: read NodeConfig or a file instead"));
            }
        }
        return waiting.isEmpty() || excused.contains(component.name) ? Readiness.READY : waiting.get(0);
    }

    private static Readiness references(ComponentDescriptionDTO component, ComponentConfigurationDTO one) {
        StringBuilder text = new StringBuilder("component=" + component.name + " waits for");
        for (UnsatisfiedReferenceDTO missing : one.unsatisfiedReferences) {
            if (!missing.name.startsWith(OF_CONSTRUCTOR)) {
                text.append(" reference=").append(missing.name);
            }
            text.append(service(component, missing));
        }
        return Readiness.waiting(text.toString(), "deploy a bundle that offers it, or make the reference optional");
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
