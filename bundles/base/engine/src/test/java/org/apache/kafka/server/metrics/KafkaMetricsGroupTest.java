package org.apache.kafka.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.yammer.metrics.core.MetricName;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaMetricsGroupTest {
    private final KafkaMetricsGroup group = new KafkaMetricsGroup("kafka.log", "Log");

    @Test
    void namesAreKafkasForEveryCharacter() {
        for (char c = 0; c < 0x180; c++) {
            assertNamedAsByKafka("Size", "a" + c + "b", "7");
        }
    }

    @Test
    void emptyPartsAreLeftOutAsByKafka() {
        for (String name : List.of("Size", "")) {
            assertNamedAsByKafka(name, "", "7");
            assertNamedAsByKafka(name, "", "");
        }
    }

    private void assertNamedAsByKafka(String name, String topic, String partition) {
        LinkedHashMap<String, String> tags = new LinkedHashMap<>();
        tags.put("topic", topic);
        tags.put("partition", partition);

        assertThat(parts(group.metricName(name, tags)))
                .isEqualTo(parts(KafkaYammerMetrics.getMetricName("kafka.log", "Log", name, tags)));
    }

    private static String parts(MetricName name) {
        return String.join(" ", name.getGroup(), name.getType(), name.getName(), name.getScope(), name.getMBeanName());
    }
}
