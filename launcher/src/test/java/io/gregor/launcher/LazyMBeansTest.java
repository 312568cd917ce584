package io.gregor.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.ObjectName;
import javax.management.timer.Timer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class LazyMBeansTest {
    private static final String LOG = "kafka.log:type=Log,name=Size,topic=t,partition=0";

    private final MBeanServer server = new LazyMBeans().newMBeanServer("default", null, new MBeanServerDelegate());
    private final AtomicInteger runs = new AtomicInteger();
    private ObjectName log;

    @BeforeEach
    void holdBack() throws JMException {
        log = new ObjectName(LOG);
        ((Executor) server).execute(() -> {
            runs.incrementAndGet();
            try {
                assertThat(server.isRegistered(log)).isFalse();
                server.registerMBean(new Timer(), log);
            } catch (JMException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"", "*:*", "kafka.*:*", "kafka.log:*", "kafka.log:type=L*,*", "kafka.log:topic=t,*", LOG})
    void queryFindsTheBean(String pattern) throws JMException {
        assertThat(server.queryNames(pattern == null ? null : new ObjectName(pattern), null))
                .contains(log);
    }

    @Test
    void beanCanBeReadWithoutAQuery() throws JMException {
        assertThat(server.getAttribute(log, "Active")).isEqualTo(false);
    }

    @Test
    void beanIsCounted() {
        assertThat(server.getMBeanCount()).isEqualTo(2);
    }

    @Test
    void domainIsListed() {
        assertThat(server.getDomains()).contains("kafka.log");
    }

    @Test
    void callsAboutOtherBeansRunNoTask() throws JMException {
        ObjectName flushes = new ObjectName("kafka.log:type=LogFlushStats,name=LogFlushRateAndTimeMs");

        server.queryNames(new ObjectName("kafka.network:*"), null);
        assertThatThrownBy(() -> server.getAttribute(flushes, "Count")).isInstanceOf(InstanceNotFoundException.class);

        assertThat(runs).hasValue(0);
    }

    @Test
    void taskRunsOnceAndALaterOneAtOnce() {
        server.getDomains();
        server.getDomains();

        ((Executor) server).execute(() -> runs.addAndGet(10));

        assertThat(runs).hasValue(11);
    }

    @Test
    void secondCallerWaitsForTheTasks() {
        CompletableFuture<Integer> seen = new CompletableFuture<>();
        Thread second = new Thread(() -> {
            server.getDomains();
            seen.complete(runs.get());
        });
        ((Executor) server).execute(() -> {
            second.start();
            await().until(() -> second.getState() == Thread.State.BLOCKED || seen.isDone());
            runs.incrementAndGet();
        });

        server.getDomains();

        assertThat(seen.join()).isEqualTo(2);
    }
}
