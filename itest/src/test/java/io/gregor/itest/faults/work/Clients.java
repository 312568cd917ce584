package io.gregor.itest.faults.work;

import io.gregor.itest.faults.Testbed;
import io.gregor.itest.faults.Workload;
import io.gregor.testkit.history.Check;
import io.gregor.testkit.history.Columns;
import io.gregor.testkit.history.Findings;
import io.gregor.testkit.history.HighWatermark;
import io.gregor.testkit.history.History;
import io.gregor.testkit.history.ShareDeliveries;
import io.gregor.testkit.history.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;

/** Owned by the main thread. All workers of a run, and the order in which they end. */
public final class Clients implements Workload {
    /** The workers that end before the last read. */
    private final List<Worker> writers = new ArrayList<>();

    private final List<Worker> groups = new ArrayList<>();
    private final List<BrokerProbe> brokerProbes = new ArrayList<>();
    private Columns columns;
    private Work work;
    private boolean isConcluded;

    @Override
    public void start(Testbed testbed, int recordsPerSecond) {
        LibrdkafkaClient.requireInstalled();
        Topics.create(testbed.admin());
        columns = new Columns(testbed.directory().resolve("history"));
        Findings findings = new Findings(testbed.timeline()::finding);
        work = new Work(
                testbed,
                new History(columns, findings, System::currentTimeMillis),
                findings,
                new Meter(System::currentTimeMillis));
        for (Client.Library library : Client.Library.values()) {
            writers.add(new IdempotentWrites(library, work, recordsPerSecond / 4.0));
            writers.add(new TransactionalWrites(library, work, recordsPerSecond / 4.0));
        }
        addGroups();
        addProbes();
        all().forEach(Worker::start);
    }

    /** Each group has two members. Debian's librdkafka knows only classic groups. */
    private void addGroups() {
        History history = work.history();
        var classic = new GroupReads.Group(Topics.CLASSIC_GROUP, IsolationLevel.READ_COMMITTED, history);
        var consumer = new GroupReads.Group(Topics.CONSUMER_GROUP, IsolationLevel.READ_UNCOMMITTED, history);
        var deliveries =
                Topics.RECORDS.stream().map(one -> new ShareDeliveries(history)).toList();
        for (Client.Library library : Client.Library.values()) {
            int number = library.ordinal() + 1;
            groups.add(new Copies(library, work));
            groups.add(new GroupReads(library, work, classic, number));
            groups.add(new GroupReads(Client.Library.JAVA, work, consumer, number));
            groups.add(new ShareReads(work, deliveries, number));
        }
    }

    private void addProbes() {
        writers.add(new ReplicationProbe(work));
        writers.add(new CommitProbe(work));
        var watermarks = Topics.ALL.stream()
                .collect(Collectors.toMap(one -> one, one -> new HighWatermark(one, work.findings())));
        work.testbed().voters().forEach(node -> brokerProbes.add(new BrokerProbe(work, node.id(), watermarks)));
    }

    private List<Worker> all() {
        return Stream.of(writers, groups, brokerProbes)
                .<Worker>flatMap(List::stream)
                .toList();
    }

    @Override
    public List<String> awaitProgress(Duration limit) {
        long beginMs = Work.nowMs();
        Supplier<List<String>> waiting = () -> all().stream()
                .filter(worker -> !worker.hasSucceededAfter(beginMs))
                .map(worker -> worker.name)
                .toList();
        Patience.until(limit, () -> waiting.get().isEmpty());
        return waiting.get();
    }

    @Override
    public void finish() {
        long beginMs = Work.nowMs();
        Verdict verdict = new Verdict(work.history());
        LastRead lastRead = new LastRead(work.testbed(), verdict);
        try {
            stop(writers);
            lastRead.read(Topics.RECORDS);
            Patience.untilNone(
                    () -> Topics.RECORDS.stream().mapToLong(verdict::lag).sum() + uncopied(verdict));
            stop(groups);
            lastRead.read(
                    Stream.concat(Topics.COPIES.stream(), Topics.PROBE.stream()).toList());
            verdict.conclude();
            Topics.RECORDS.forEach(verdict::checkDelivered);
            Topics.RECORDS.forEach(verdict::checkCopied);
            isConcluded = true;
            Patience.until(
                    Patience.LIMIT, () -> brokerProbes.stream().allMatch(probe -> probe.isAnsweredUpTo(beginMs)));
            stop(brokerProbes);
        } catch (KafkaException failed) {
            work.testbed().timeline().finding("no verdict", failed.toString());
        }
    }

    private long uncopied(Verdict verdict) {
        var offsets = Work.await(
                work.testbed()
                        .admin()
                        .listConsumerGroupOffsets(Topics.COPY_GROUP)
                        .partitionsToOffsetAndMetadata(),
                Patience.LIMIT.toMillis());
        return Topics.RECORDS.stream()
                .mapToLong(one -> verdict.visibleEnd(one)
                        - (offsets.get(one) == null ? 0 : offsets.get(one).offset()))
                .filter(lag -> lag > 0)
                .sum();
    }

    private static void stop(List<? extends Worker> workers) {
        workers.forEach(Worker::stop);
        if (!Patience.until(Patience.LIMIT, () -> workers.stream().allMatch(Worker::hasEnded))) {
            throw new KafkaException("clients do not end: "
                    + workers.stream()
                            .filter(one -> !one.hasEnded())
                            .map(one -> one.name)
                            .toList());
        }
    }

    @Override
    public List<Second> seconds() {
        return work == null ? List.of() : work.meter().seconds();
    }

    /** A check's count of 0 appears only after a verdict. */
    @Override
    public Map<String, Long> counts() {
        Map<String, Long> counts = new LinkedHashMap<>();
        if (work == null) {
            return counts;
        }
        for (Second second : seconds()) {
            counts.merge("acknowledged", second.acknowledged(), Long::sum);
            counts.merge("read", second.read(), Long::sum);
            counts.merge("client errors", second.errors(), Long::sum);
        }
        counts.putAll(work.history().counts());
        if (isConcluded) {
            Stream.of(Check.values()).forEach(check -> counts.put(check.label(), 0L));
        }
        work.findings().counts().forEach((check, count) -> counts.put(check.label(), count));
        return counts;
    }

    @Override
    public void close() {
        all().forEach(Worker::interrupt);
        Patience.until(Duration.ofSeconds(5), () -> all().stream().allMatch(Worker::hasEnded));
        Utils.closeQuietly(columns, "history");
    }
}
