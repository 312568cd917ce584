package com.example;

import io.gregor.junit.GregorCluster;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

public class GregorResource implements QuarkusTestResourceLifecycleManager {
    private final GregorCluster kafka = GregorCluster.builder().topic("orders", 1).build();

    @Override
    public Map<String, String> start() {
        return Map.of("kafka.bootstrap.servers", kafka.start().bootstrapServers());
    }

    @Override
    public void inject(TestInjector injector) {
        injector.injectIntoFields(kafka, new TestInjector.MatchesType(GregorCluster.class));
    }

    @Override
    public void stop() {
        kafka.close();
    }
}
