package io.gregor.plugins.internal.update;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.http.HttpListeners;
import io.gregor.internal.replication.LogDirMoves;
import io.gregor.plugins.internal.deploy.StockBundles;
import io.gregor.shared.plugin.NamedService;
import io.gregor.testing.Fake;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.Version;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;

/**
 * A bundle of a {@link FakeNode}. While it is active it offers one service, and one with state leaves and takes it as the
 * real ones do. Owned by the test thread, and by the threads for which that waits.
 */
final class FakeStockBundle {
    private static final Map<String, Record> STATES = Map.of(
            "transport", new Sockets(), "storage", new Logs(), "broker", new Incarnation(), "plugins", new Deployed());

    final Bundle bundle = Fake.of(Bundle.class, (proxy, method, with) -> call(method.getName(), with));
    int state = Bundle.RESOLVED;
    int startLevel;

    private final FakeNode node;
    private final long id;
    private final String location;
    private final Attributes manifest;
    private final String name;
    private final Version version;
    private Runnable withdraw = () -> {};

    enum Fault {
        NONE,
        DOES_NOT_RESOLVE,
        IMPORTS_NO_HANDOVER,
        LACKS_A_CLASS,
        ACTIVATOR_THROWS,
        COMPONENT_FAILS,
        COMPONENT_WAITS,
        LEAVES_THE_STATE,
        OFFERS_NOTHING,
        DOES_NOT_STOP
    }

    record Sockets() {}

    record Logs() {}

    record Incarnation() {}

    record Deployed() {}

    FakeStockBundle(FakeNode node, long id, String location, Attributes manifest) {
        this.node = node;
        this.id = id;
        this.location = location;
        this.manifest = manifest;
        this.name = manifest.getValue(Constants.BUNDLE_SYMBOLICNAME).replace("io.gregor.", "");
        this.version = new Version(manifest.getValue(Constants.BUNDLE_VERSION));
    }

    boolean has(Fault fault) {
        return node.faultOf(toString()) == fault;
    }

    ComponentConfigurationDTO component() {
        ComponentConfigurationDTO component = new ComponentConfigurationDTO();
        component.state = switch (node.faultOf(toString())) {
            case COMPONENT_FAILS -> ComponentConfigurationDTO.FAILED_ACTIVATION;
            case COMPONENT_WAITS -> ComponentConfigurationDTO.UNSATISFIED_CONFIGURATION;
            default -> ComponentConfigurationDTO.ACTIVE;
        };
        component.failure = "no licence";
        return component;
    }

    void start() throws BundleException {
        if (has(Fault.DOES_NOT_RESOLVE)) {
            throw new BundleException("it does not resolve");
        }
        if (has(Fault.ACTIVATOR_THROWS)) {
            throw new BundleException("no licence", BundleException.ACTIVATOR_ERROR);
        }
        state = Bundle.ACTIVE;
        if (STATES.containsKey(name) && !has(Fault.LEAVES_THE_STATE) && !has(Fault.COMPONENT_FAILS)) {
            slot().taken();
        }
        if (!has(Fault.OFFERS_NOTHING)) {
            HttpListeners listeners = () -> List.of(URI.create("http://localhost"));
            withdraw = name.equals("http")
                    ? node.offer(HttpListeners.class, listeners, Map.of())
                    : node.offer(LogDirMoves.class, this, Map.of(NamedService.KEY, name));
        }
        node.note("start " + this);
        if (name.equals("transport")) {
            node.handover.overlap().atSwitch(() -> node.note("switch to " + this));
        }
    }

    void stop() {
        if (state != Bundle.ACTIVE) {
            return;
        }
        state = has(Fault.DOES_NOT_STOP) ? Bundle.STOPPING : Bundle.RESOLVED;
        withdraw.run();
        if (STATES.containsKey(name)) {
            slot().leave(STATES.get(name));
        }
        node.note("stop " + this);
        if (name.equals("transport")) {
            node.handover.overlap().atEnd(() -> node.note("end " + this));
        }
    }

    @SuppressWarnings("unchecked")
    private Slot<Record> slot() {
        return (Slot<Record>) node.handover.slot(STATES.get(name).getClass());
    }

    private Object call(String method, Object[] with) throws BundleException {
        switch (method) {
            case "start" -> start();
            case "stop" -> stop();
            case "uninstall" -> {
                stop();
                if (state != Bundle.STOPPING) {
                    state = Bundle.UNINSTALLED;
                    node.note("uninstall " + this);
                }
            }
            default -> {
                return query(method, with);
            }
        }
        return null;
    }

    private Object query(String method, Object[] with) {
        return switch (method) {
            case "getBundleId" -> id;
            case "getSymbolicName" -> "io.gregor." + name;
            case "getVersion" -> version;
            case "getLocation" -> location;
            case "getState" -> state;
            case "getHeaders" ->
                FrameworkUtil.asDictionary(
                        Map.of(StockBundles.UPDATE_HEADER, manifest.getValue(StockBundles.UPDATE_HEADER)));
            case "getBundleContext" -> node.context;
            case "getRegisteredServices", "getServicesInUse" -> null;
            case "adapt" -> with[0] == BundleWiring.class ? wiring() : startLevel();
            case "hashCode" -> Long.hashCode(id);
            case "equals" -> bundle == with[0];
            case "toString" -> toString();
            default -> throw Fake.unexpected(method);
        };
    }

    private BundleStartLevel startLevel() {
        return Fake.of(BundleStartLevel.class, (proxy, method, with) -> {
            startLevel = with == null ? startLevel : (int) with[0];
            return startLevel;
        });
    }

    private BundleWiring wiring() {
        Map<String, Object> imported = Map.of(PackageNamespace.PACKAGE_NAMESPACE, Handover.class.getPackageName());
        BundleWire wire = Fake.of(
                BundleWire.class,
                Map.of("getCapability", Fake.of(BundleCapability.class, Map.of("getAttributes", imported))));
        return Fake.of(BundleWiring.class, (proxy, method, with) -> switch (method.getName()) {
            case "getRequiredWires" -> has(Fault.IMPORTS_NO_HANDOVER) ? List.of() : List.of(wire);
            case "listResources" -> has(Fault.LACKS_A_CLASS) ? List.of("io/gregor/Missing.class") : List.of();
            case "findEntries" -> List.of();
            case "getClassLoader" -> getClass().getClassLoader();
            case "hashCode" -> System.identityHashCode(proxy);
            case "equals" -> proxy == with[0];
            default -> throw Fake.unexpected(method.getName());
        });
    }

    @Override
    public String toString() {
        return name + " " + version.getMajor();
    }
}
