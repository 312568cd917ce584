import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/**
 * Kafka's {@code LogLoader.recoverLog} takes any IOException for damage: it empties the segment, and deletes the later
 * ones. A disk that fills up would so destroy whole records. This step of the build takes IOException out of that one
 * catch clause, so that the log directory fails instead.
 */
final class LogLoaderPatch {
    private static final String CLASS_FILE = "org/apache/kafka/storage/internals/log/LogLoader.class";

    private LogLoaderPatch() {}

    /** @param arguments the jar of kafka-storage, and the folder of the bundle's classes */
    public static void main(String[] arguments) throws IOException {
        ClassNode loader = new ClassNode();
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(arguments[0]))) {
            new ClassReader(Files.readAllBytes(jar.getPath(CLASS_FILE))).accept(loader, 0);
        }
        boolean isPatched = loader.methods.stream()
                .filter(method -> method.name.equals("recoverLog"))
                .anyMatch(method -> method.tryCatchBlocks.removeIf(block -> "java/io/IOException".equals(block.type)));
        if (!isPatched) {
            throw new IllegalStateException("LogLoader.recoverLog catches no IOException: jar=" + arguments[0]
                    + "; remove this step if FailedRecoveryTest passes without it");
        }
        ClassWriter writer = new ClassWriter(0);
        loader.accept(writer);
        Path target = Path.of(arguments[1], CLASS_FILE);
        Files.createDirectories(target.getParent());
        Files.write(target, writer.toByteArray());
    }
}
