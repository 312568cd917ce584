package io.gregor.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.gregor.internal.node.LogLevels;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.LogLevelConfig;
import org.osgi.service.component.annotations.Component;
import org.slf4j.LoggerFactory;

/**
 * Reads and sets Logback's levels by Kafka's level names. Nothing is logged at Kafka's highest level, {@code FATAL}, so
 * it maps to Logback's {@code OFF}. Shared: any thread.
 */
@Component
public final class LogbackLevels implements LogLevels {
    private static final String ROOT = "root";

    @Override
    public Map<String, String> levels() {
        Map<String, String> levels = new TreeMap<>();
        for (Logger logger : context().getLoggerList()) {
            levels.put(name(logger), kafkaLevel(logger.getEffectiveLevel()));
        }
        return levels;
    }

    @Override
    public boolean exists(String logger) {
        return logger.equals(ROOT) || (!isLogbacksRoot(logger) && context().exists(logger) != null);
    }

    @Override
    public void set(String logger, String level) {
        if (!LogLevelConfig.VALID_LOG_LEVELS.contains(level)) {
            throw new IllegalArgumentException("level=" + level + " must be one of " + LogLevelConfig.VALID_LOG_LEVELS);
        }
        if (!exists(logger)) {
            throw new IllegalArgumentException("logger=" + logger + " does not exist");
        }
        logbackLogger(logger).setLevel(level.equals(LogLevelConfig.FATAL_LOG_LEVEL) ? Level.OFF : Level.valueOf(level));
    }

    @Override
    public boolean unset(String logger) {
        if (logger.equals(ROOT) || !exists(logger)) {
            return false;
        }
        logbackLogger(logger).setLevel(null);
        return true;
    }

    private static LoggerContext context() {
        return (LoggerContext) LoggerFactory.getILoggerFactory();
    }

    private static Logger logbackLogger(String name) {
        return context().getLogger(name.equals(ROOT) ? org.slf4j.Logger.ROOT_LOGGER_NAME : name);
    }

    private static String name(Logger logger) {
        return isLogbacksRoot(logger.getName()) ? ROOT : logger.getName();
    }

    /** Logback ignores case in the name of the root logger; Kafka accepts only lower case. */
    private static boolean isLogbacksRoot(String name) {
        return name.equalsIgnoreCase(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }

    private static String kafkaLevel(Level level) {
        if (level.isGreaterOrEqual(Level.OFF)) {
            return LogLevelConfig.FATAL_LOG_LEVEL;
        }
        return level.isGreaterOrEqual(Level.TRACE) ? level.toString() : LogLevelConfig.TRACE_LOG_LEVEL;
    }
}
