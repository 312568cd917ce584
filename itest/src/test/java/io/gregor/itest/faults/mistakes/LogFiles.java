package io.gregor.itest.faults.mistakes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Immutable. The files of one partition below a directory, as an operator sees them. */
record LogFiles(Path directory, TopicPartition partition) {
    /** @param bytes one character for each byte */
    record Batch(Path segment, int position, long offset, String bytes) {
        /** Flips a bit of the checksum or of what it covers, and returns the batch as it is then. */
        Batch flipBit(Random random) {
            int index = random.nextInt(DefaultRecordBatch.CRC_OFFSET, bytes.length());
            byte[] flipped = bytes.getBytes(ISO_8859_1);
            flipped[index] ^= (byte) (1 << random.nextInt(8));
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.wrap(flipped, index, 1), position + index);
                file.force(false);
            } catch (IOException fault) {
                throw new UncheckedIOException(fault);
            }
            return new Batch(segment, position, offset, new String(flipped, ISO_8859_1));
        }
    }

    /** The batches of the current log, whether valid or not. */
    List<Batch> batches() {
        List<Batch> batches = new ArrayList<>();
        for (Path file : files()) {
            if (file.getParent().endsWith(partition.toString())
                    && file.toString().endsWith(".log")) {
                String bytes = read(file);
                int position = 0;
                for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1)))
                        .batches()) {
                    int end = position + batch.sizeInBytes();
                    batches.add(new Batch(file, position, batch.baseOffset(), bytes.substring(position, end)));
                    position = end;
                }
            }
        }
        return batches;
    }

    /** Those of the values that are in no file, or only in one that a broker has marked for deletion. */
    List<String> erased(List<String> values) {
        List<String> erased = new ArrayList<>(values);
        for (Path file : files()) {
            if (!file.getParent().toString().endsWith("-delete")
                    && !file.toString().endsWith(".deleted")) {
                erased.removeIf(read(file)::contains);
            }
        }
        return erased;
    }

    private List<Path> files() {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> directory.relativize(file).toString().contains(partition.toString()))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
