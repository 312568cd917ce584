package io.gregor.shell.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HiddenDefaultsTest {
    @ParameterizedTest
    @CsvSource({
        "num.io.threads, num.io.threads",
        "log.retention.ms, log.retention.hours",
        "num.network.threads, listener.name.ext.num.network.threads",
        "cluster.listener.ext.max.connections, listener.name.ext.max.connections"
    })
    void aBrokerThatIsDownIsNamedWithTheKeyToUnset(String ofCluster, String own) {
        assertThat(warnings(own, Map.of(ofCluster, "4")))
                .containsExactly("broker=2 keeps its own value, until you run config:unset " + own + " there");
    }

    @ParameterizedTest
    @CsvSource({
        "num.io.threads, num.network.threads",
        "max.connections, listener.name.ext.max.connections",
        "cluster.listener.ext.num.network.threads, num.network.threads",
        "cluster.listener.ext.address, listeners"
    })
    void aValueThatHidesNothingIsNotNamed(String ofCluster, String own) {
        assertThat(warnings(own, Map.of(ofCluster, "4"))).isEmpty();
    }

    @Test
    void aDeletedSettingIsNamedUnlessItsListenerGoesToo() {
        Map<String, String> deleted = new HashMap<>();
        deleted.put("cluster.listener.ext.max.connections", null);
        assertThat(warnings("listener.name.ext.max.connections", deleted)).hasSize(1);

        deleted.put("cluster.listener.ext.address", null);
        assertThat(warnings("listener.name.ext.max.connections", deleted)).isEmpty();
    }

    private static List<String> warnings(String own, Map<String, String> defaults) {
        MetadataDelta delta =
                new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        delta.replay(new RegisterBrokerRecord().setBrokerId(1));
        delta.replay(new RegisterBrokerRecord().setBrokerId(2).setFenced(true));
        delta.replay(new ConfigRecord()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName("2")
                .setName(own)
                .setValue("6"));
        return new HiddenDefaults(delta.apply(MetadataProvenance.EMPTY)).warnings(defaults);
    }
}
