package io.gregor.shell.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RetentionCourseTest {
    private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact");
    private static final Map<String, String> DELETED = Map.of("cleanup.policy", "delete");

    private static RetentionCourse from(Map<String, String> ofCluster) {
        return new RetentionCourse(Set.of(1), id -> new RetentionDefaults(List.of(Map.of(), ofCluster, Map.of())));
    }

    @Test
    void aTopicBeginsToDeleteOnlyAfterItsShortDefaultHasGone() {
        RetentionCourse course = from(Map.of("log.retention.ms", "1000"));
        course.changesCluster(Collections.singletonMap("log.retention.ms", null));

        assertThat(course.keepsRecords(COMPACTED, DELETED, false)).isFalse();
        assertThat(course.keepsRecords(COMPACTED, DELETED, true)).isTrue();
    }

    @Test
    void aTopicGetsItsOwnRetentionBeforeTheDefaultFalls() {
        RetentionCourse course = from(Map.of());
        course.changesCluster(Map.of("log.retention.ms", "1000"));

        assertThat(course.keepsRecords(Map.of(), Map.of("retention.ms", "-1"), false))
                .isTrue();
        assertThat(course.keepsRecords(Map.of(), Map.of("retention.ms", "-1"), true))
                .isFalse();
        assertThat(course.keepsRecords(Map.of(), Map.of(), true))
                .as("the file itself keeps less")
                .isTrue();
    }

    @Test
    void theClustersDefaultMustNotFallBeforeANodeHasItsOwn() {
        RetentionCourse course = from(Map.of());
        course.changesCluster(Map.of("log.retention.ms", "1000"));
        course.changesNode(1, Map.of("log.retention.ms", "-1"));

        assertThat(course.keepsRecords(Map.of(), Map.of(), true)).isFalse();
        assertThat(course.keepsRecords(COMPACTED, COMPACTED, true)).isTrue();
    }
}
