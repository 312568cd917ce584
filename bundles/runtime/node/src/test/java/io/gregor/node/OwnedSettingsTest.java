package io.gregor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.NodeSettings;
import io.gregor.api.NodeSettings.Owned;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.resident.node.SettingsClaim;
import io.gregor.internal.resident.node.SettingsClaims;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeLiveConfig;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.FakeReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;

class OwnedSettingsTest {
    private final List<NodeReconfigurable> parts = new ArrayList<>();
    private final Map<ServiceReference<SettingsClaim>, SettingsClaim> claims = new HashMap<>();
    private final List<SettingsClaims> factories = new ArrayList<>();
    private final BundleContext context =
            Fake.of(BundleContext.class, (proxy, method, arguments) -> register(arguments[1]));
    private final Handover handover = new Handover(() -> true, context);
    private final LiveConfig live =
            new FakeLiveConfig(FakeNodeConfig.of(Map.of("example.a.x", "1", "example.b.x", "2")));
    private OwnedSettings component = start();
    private final NodeSettings settings = factories.get(0).getService(null, null);

    @Test
    void anOwnerIsAPartOfTheNodeFromTheFirstMomentOn() {
        List<Map<String, String>> has = new ArrayList<>();

        settings.own("example.a.", values -> () -> has.add(values));

        assertThat(has).containsExactly(Map.of("example.a.x", "1"));
        assertThat(parts).hasSize(1);
        assertThat(parts.get(0).owns("example.a.y")).isTrue();
        assertThat(parts.get(0).owns("example.b.x")).isFalse();
    }

    @Test
    void anOwnerThatRefusesTheFirstValuesIsNotRegistered() {
        assertThatThrownBy(() -> settings.own("example.a.", values -> {
                    throw new ConfigException("no");
                }))
                .isInstanceOf(ConfigException.class);

        assertThat(parts).isEmpty();
    }

    @Test
    void ownsUntilItIsClosed() {
        Owned a = settings.own("example.a.", values -> () -> {});
        settings.own("example.b.", values -> () -> {});

        a.close();
        a.close();

        assertThat(parts).hasSize(1);
        assertThat(parts.get(0).owns("example.b.x")).isTrue();
    }

    @Test
    void unregistersOwnersThatTheBundleLeftOpen() {
        settings.own("example.a.", values -> () -> {});
        settings.own("example.b.", values -> () -> {});

        factories.get(0).ungetService(null, null, settings);

        assertThat(parts).isEmpty();
    }

    @Test
    void aDefinitionGivesTypesAndDefaultsAndOwnsOnlyItsKeys() {
        ConfigDef definition = new ConfigDef()
                .define("example.a.x", ConfigDef.Type.INT, 0, ConfigDef.Importance.LOW, "x")
                .define("example.a.y", ConfigDef.Type.LONG, 7, ConfigDef.Importance.LOW, "y");
        Map<String, Object> has = new HashMap<>();

        settings.own("example.a.", definition, values -> () -> has.putAll(values.values()));

        assertThat(has).isEqualTo(Map.of("example.a.x", 1, "example.a.y", 7L));
        assertThat(parts.get(0).definedKeys()).containsOnlyKeys("example.a.x", "example.a.y");
        assertThat(parts.get(0).owns("example.a.z")).isFalse();
    }

    @Test
    void aDefinitionCannotMakeAnotherKeyPublic() {
        ConfigDef definition =
                new ConfigDef().define("ssl.key.password", ConfigDef.Type.STRING, "", ConfigDef.Importance.LOW, "x");

        assertThatThrownBy(() -> settings.own("example.a.", definition, values -> () -> {}))
                .hasMessage("key=ssl.key.password must start with prefix=example.a.");
    }

    @Test
    void anOwnerDoesNotNoticeAnUpdateOfTheBundle() {
        List<Map<String, String>> has = new ArrayList<>();
        settings.own("example.a.", values -> () -> has.add(values));

        component.stop();
        claims.keySet().forEach(component::unbindClaim);
        component = start();
        parts.get(0).known(live.current());

        assertThat(List.of(has, parts, factories))
                .allSatisfy(list -> assertThat(list).hasSize(1));
    }

    private OwnedSettings start() {
        OwnedSettings started = new OwnedSettings(context, handover, live);
        claims.forEach(started::bindClaim);
        started.start();
        return started;
    }

    private ServiceRegistration<?> register(Object service) {
        ServiceReference<SettingsClaim> reference = FakeReference.of(claims.size());
        if (service instanceof SettingsClaim claim) {
            claims.put(reference, claim);
            component.bindClaim(reference, claim);
        } else if (service instanceof NodeReconfigurable part) {
            parts.add(part);
        } else {
            factories.add((SettingsClaims) service);
        }
        return Fake.of(ServiceRegistration.class, (proxy, method, arguments) -> {
            if (method.getName().equals("hashCode")) {
                return System.identityHashCode(proxy);
            }
            if (claims.remove(reference, service)) {
                component.unbindClaim(reference);
            } else if (!parts.remove(service)) {
                throw new IllegalStateException("unregistered twice");
            }
            return null;
        });
    }
}
