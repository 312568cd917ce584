package io.gregor.plugins.internal.cfg;

import java.util.Collection;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.osgi.util.promise.Promise;

/** Hides secrets in the failures and targets of components, of which the reasons of plugins are made. Immutable. */
public record RedactingRuntime(ServiceComponentRuntime runtime, CfgSecrets secrets) implements ServiceComponentRuntime {
    @Override
    public Collection<ComponentConfigurationDTO> getComponentConfigurationDTOs(ComponentDescriptionDTO component) {
        Collection<ComponentConfigurationDTO> all = runtime.getComponentConfigurationDTOs(component);
        for (ComponentConfigurationDTO one : all) {
            if (one.failure != null) {
                one.failure = secrets.apply(one.failure);
            }
            Stream.ofNullable(one.unsatisfiedReferences)
                    .flatMap(Stream::of)
                    .filter(missing -> missing.target != null)
                    .forEach(missing -> missing.target = secrets.apply(missing.target));
        }
        return all;
    }

    @Override
    public Collection<ComponentDescriptionDTO> getComponentDescriptionDTOs(Bundle... bundles) {
        return runtime.getComponentDescriptionDTOs(bundles);
    }

    @Override
    public ComponentDescriptionDTO getComponentDescriptionDTO(Bundle bundle, String name) {
        return runtime.getComponentDescriptionDTO(bundle, name);
    }

    @Override
    public boolean isComponentEnabled(ComponentDescriptionDTO component) {
        return runtime.isComponentEnabled(component);
    }

    @Override
    public Promise<Void> enableComponent(ComponentDescriptionDTO component) {
        return runtime.enableComponent(component);
    }

    @Override
    public Promise<Void> disableComponent(ComponentDescriptionDTO component) {
        return runtime.disableComponent(component);
    }
}
