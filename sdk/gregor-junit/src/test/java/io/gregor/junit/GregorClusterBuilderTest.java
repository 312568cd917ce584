package io.gregor.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class GregorClusterBuilderTest {
    @Test
    void namesEachMistakeBeforeANodeStarts() {
        Map<String, Consumer<GregorClusterBuilder>> mistakes = Map.of(
                "brokers=6 must be from 1 to 5", builder -> builder.brokers(6),
                "partitions=0 of topic=orders", builder -> builder.topic("orders", 0),
                "setting=compact of topic=orders must be KEY=VALUE", builder -> builder.topic("orders", 1, "compact"),
                "key=listeners is chosen by the cluster", builder -> builder.config("listeners", "PLAINTEXT://:9092"),
                "user=a\"b must be a plain name", builder -> builder.users("a\"b"),
                "resource=orders must be like topic:orders", builder -> builder.allow("*", "orders", "READ"),
                "operation=consume must be one of", builder -> builder.allow("*", "topic:orders", "consume"),
                "user=bob of an ACL",
                        builder -> builder.allow("bob", "cluster", "ALL").build(),
                "listener=OUTSIDE needs users()",
                        builder -> builder.listener("OUTSIDE", "SASL_SSL").build(),
                "absent.jar must be a jar", builder -> builder.plugin(Path.of("absent.jar")));

        mistakes.forEach((message, mistake) -> assertThatThrownBy(() -> mistake.accept(GregorCluster.builder()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message));
    }
}
