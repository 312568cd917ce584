package io.gregor.balance.plan;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The moves towards a goal, and the partitions that cannot reach it. Immutable. */
public record Plan(List<Move> moves, Map<TopicPartition, Obstacle> obstacles) {}
