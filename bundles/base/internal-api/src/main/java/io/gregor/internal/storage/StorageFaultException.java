package io.gregor.internal.storage;

import java.nio.file.Path;
import org.apache.kafka.common.KafkaException;

/**
 * A file or directory of the node is unusable. The message is one line for the operator: the path, what is wrong with
 * it, and the remedy. Immutable.
 */
public final class StorageFaultException extends KafkaException {
    private static final long serialVersionUID = 1L;

    private final String line;

    /** Takes the complete line. */
    public StorageFaultException(String line) {
        super(line);
        this.line = line;
    }

    /** The fault of a file with unusable content, such as one for which {@code SmallFiles.damage} gives a reason. */
    public static StorageFaultException damaged(Path file, String damage, String remedy) {
        return new StorageFaultException("file is damaged: file=" + file + " " + damage + ": " + remedy);
    }

    @Override
    public String getMessage() {
        return line;
    }
}
