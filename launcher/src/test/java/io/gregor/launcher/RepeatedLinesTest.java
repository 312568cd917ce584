package io.gregor.launcher;

import static io.gregor.launcher.RepeatedLines.MOST_LINES;
import static io.gregor.launcher.RepeatedLines.PASSES;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RepeatedLinesTest {
    private final LoggerContext context = new LoggerContext();
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();
    private final RepeatedLines filter = new RepeatedLines(context, appender);
    private final Logger kafka = context.getLogger("org.apache.kafka.clients.NetworkClient");

    @BeforeEach
    void attach() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        appender.addFilter(filter);
        appender.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
    }

    @Test
    void aFloodGivesItsFirstLinesAndThenOneCountAMinute() {
        repeat(135, attempt -> kafka.warn("node 1 is away"));
        assertThat(take()).hasSize(PASSES);

        filter.endMinute();
        repeat(2, attempt -> kafka.warn("node 1 is away"));
        filter.endMinute();

        assertThat(take())
                .containsExactly(
                        "repeated in the last minute: times=130 line=node 1 is away",
                        "repeated in the last minute: times=2 line=node 1 is away");
    }

    @Test
    void aLinePassesAgainAfterAMinuteWithoutIt() {
        repeat(135, attempt -> kafka.info("node 1 disconnected"));
        filter.endMinute();
        take();

        filter.endMinute();
        kafka.info("node 1 disconnected");

        assertThat(take()).containsExactly("node 1 disconnected");
    }

    @Test
    void attemptsThatDifferInTheirCorrelationIdAreOneLine() {
        repeat(135, attempt -> kafka.error("refused: InboundResponse(correlationId={}, data=x)", attempt));

        assertThat(take()).hasSize(PASSES);
    }

    @Test
    void linesThatDifferAtTheirEndOrInTheirFaultAllPass() {
        repeat(20, partition -> kafka.warn("{} partition=orders-{}", "x".repeat(2_000), partition));
        repeat(20, partition -> kafka.warn("failed", new IllegalStateException("orders-" + partition)));

        assertThat(take()).hasSize(40);
    }

    @Test
    void auditsReplayedRecordsAndDebuggingStayComplete() {
        repeat(20, attempt -> context.getLogger("gregor.audit").info("deleted"));
        repeat(20, attempt -> context.getLogger("kafka.authorizer.logger").info("denied"));
        repeat(20, attempt -> kafka.debug("polled"));
        repeat(20, attempt -> kafka.info("[QuorumController id=1] Replayed ConfigRecord"));

        assertThat(take()).hasSize(80);
    }

    @Test
    void linesBeyondTheBoundPassUncounted() {
        repeat(MOST_LINES, line -> kafka.warn("line {}", line));
        take();

        repeat(20, attempt -> kafka.warn("one more"));
        filter.endMinute();

        assertThat(take()).hasSize(20).containsOnly("one more");
    }

    private static void repeat(int times, IntConsumer log) {
        IntStream.range(0, times).forEach(log);
    }

    private List<String> take() {
        List<String> lines =
                appender.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        appender.list.clear();
        return lines;
    }
}
