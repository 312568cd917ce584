package io.gregor.engine.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.storage.internals.log.LogValidator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Compares the patched validator with that of Kafka's jar, which runs in a class loader of its own. The properties
 * {@code gregor.fuzz.seed} and {@code gregor.fuzz.runs} choose a longer run.
 */
class RecordCursorTest {
    private static final long SEED = Long.getLong("gregor.fuzz.seed", 1);
    private static final int RUNS = Integer.getInteger("gregor.fuzz.runs", 10_000);
    private static final byte[] TELLING_BYTES = {0, 1, 2, 3, 0x7F, -0x80, -2, -1};

    private static URLClassLoader withoutPatch;
    private static BiFunction<byte[], Long, String> ofKafka;

    private final Random random = new Random(SEED);
    private final Validation patched = new Validation();
    private final Map<String, Integer> outcomes = new TreeMap<>();

    private int quickRecords;

    @BeforeAll
    @SuppressWarnings("unchecked")
    static void loadKafka() throws Exception {
        URL patchedClasses =
                LogValidator.class.getProtectionDomain().getCodeSource().getLocation();
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        assertThat(path.removeIf(entry -> entry.getPath().equals(patchedClasses.getPath())))
                .isTrue();
        withoutPatch = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        assertThat(withoutPatch.getResource(LogValidator.class.getName().replace('.', '/') + ".class"))
                .asString()
                .contains("kafka-storage");
        ofKafka = (BiFunction<byte[], Long, String>) withoutPatch
                .loadClass(Validation.class.getName())
                .getConstructor()
                .newInstance();
    }

    @AfterAll
    static void close() throws IOException {
        withoutPatch.close();
    }

    @Test
    void wellFormedBatchesGetKafkasBytesErrorsAndTimestamps() {
        for (int run = 0; run < RUNS; run++) {
            compare(batch(), run);
        }

        assertThat(outcomes).containsKeys("accepted", "InvalidTimestampException", "InvalidRecordException");
        assertThat(quickRecords).as("records on the quick path").isGreaterThan(RUNS);
    }

    @Test
    void damagedBatchesDoToo() {
        for (int run = 0; run < RUNS; run++) {
            compare(damaged(batch()), run);
        }

        assertThat(outcomes.get("accepted")).isGreaterThan(RUNS / 20);
        assertThat(outcomes.get("InvalidRecordException")).isGreaterThan(RUNS / 5);
        assertThat(quickRecords).as("records on the quick path").isGreaterThan(RUNS / 2);
    }

    /** Kafka's loop still makes a method reference of 16 bytes for each, until the optimizing compiler removes it. */
    @Test
    void theValidatorAllocatesNoRecords() {
        SimpleRecord[] records = new SimpleRecord[10_000];
        Arrays.fill(records, new SimpleRecord(Validation.NOW_MS, new byte[10], new byte[100], headers(2)));
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, records);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Validation.validate(batch, 0, new ArrayList<>());

        long before = threads.getCurrentThreadAllocatedBytes();
        Validation.validate(batch, 0, new ArrayList<>());

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(25L * records.length);
    }

    private void compare(byte[] batch, int run) {
        long choices = random.nextLong() & random.nextLong();
        String outcome = patched.apply(batch.clone(), choices);

        assertThat(outcome).as("seed=%d run=%d", SEED, run).isEqualTo(ofKafka.apply(batch.clone(), choices));
        outcomes.merge(outcome.split(" ", 2)[0], 1, Integer::sum);
        countQuickRecords(MemoryRecords.readableRecords(ByteBuffer.wrap(batch)));
    }

    private void countQuickRecords(MemoryRecords all) {
        try {
            Iterator<Record> records =
                    RecordCursor.over(all.batches().iterator().next(), all);
            while (records.hasNext()) {
                quickRecords += records.next() instanceof RecordCursor ? 1 : 0;
            }
        } catch (RuntimeException refused) {
            outcomes.merge(refused instanceof InvalidRecordException ? "left to Kafka" : "no batch", 1, Integer::sum);
        }
    }

    private byte[] batch() {
        boolean hasKeys = random.nextBoolean();
        SimpleRecord[] records = IntStream.rangeClosed(0, random.nextInt(6))
                .mapToObj(index -> new SimpleRecord(
                        timestamp(),
                        hasKeys ? new byte[random.nextInt(4)] : field(),
                        field(),
                        headers(random.nextInt(3))))
                .toArray(SimpleRecord[]::new);
        ByteBuffer bytes = MemoryRecords.withRecords(Compression.NONE, records).buffer();
        return Arrays.copyOf(bytes.array(), bytes.limit());
    }

    /** Mostly valid. Some are just beyond a limit, absent, or too far away for a number of four bytes. */
    private long timestamp() {
        return switch (random.nextInt(24)) {
            case 0 -> -1;
            case 1 -> Validation.NOW_MS + (1L << random.nextInt(25, 62));
            case 2 -> Validation.NOW_MS - Validation.LIMIT_MS - random.nextInt(2);
            case 3 -> Validation.NOW_MS + Validation.LIMIT_MS + random.nextInt(2);
            default -> Validation.NOW_MS + random.nextInt(-500, 500);
        };
    }

    private byte[] field() {
        if (random.nextInt(5) == 0) {
            return null;
        }
        byte[] bytes = new byte[random.nextInt(random.nextInt(8) == 0 ? 200 : 6)];
        random.nextBytes(bytes);
        return bytes;
    }

    private Header[] headers(int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> new RecordHeader("k".repeat(index), field()))
                .toArray(Header[]::new);
    }

    /** Changes a few bytes, mostly of the records, and sometimes the length of the batch. */
    private byte[] damaged(byte[] sound) {
        byte[] batch = sound;
        if (random.nextInt(6) == 0) {
            batch = Arrays.copyOf(sound, sound.length + random.nextInt(-3, 4));
            if (random.nextBoolean()) {
                ByteBuffer.wrap(batch).putInt(Long.BYTES, batch.length - Long.BYTES - Integer.BYTES);
            }
        }
        for (int changes = random.nextInt(3); changes >= 0; changes--) {
            int first = random.nextInt(5) == 0 ? 0 : DefaultRecordBatch.RECORDS_COUNT_OFFSET + 3;
            int at = random.nextInt(first, batch.length);
            batch[at] = switch (random.nextInt(3)) {
                case 0 -> TELLING_BYTES[random.nextInt(TELLING_BYTES.length)];
                case 1 -> (byte) (batch[at] ^ (1 << random.nextInt(Byte.SIZE)));
                default -> (byte) (batch[at] + random.nextInt(-2, 3));
            };
        }
        return batch;
    }
}
