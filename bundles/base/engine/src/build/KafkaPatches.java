import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The step of the build that changes single instructions in three classes of Kafka. */
final class KafkaPatches {
    private static final String LOG = "org/apache/kafka/storage/internals/log/";
    private static final String BATCH = "org/apache/kafka/common/record/internal/MutableRecordBatch";
    private static final String RECORDS = "Lorg/apache/kafka/common/record/internal/MemoryRecords;";
    private static final String RECEIVE = "org/apache/kafka/common/network/NetworkReceive";

    /** Just below a TLS alert that is read as a size. It cannot be small, because a re-authentication also reads pending responses. */
    private static final int MAX_LOGIN_RESPONSE_BYTES = 0x15000000;

    private final Path jar;
    private final Path classes;

    private KafkaPatches(Path jar, Path classes) {
        this.jar = jar;
        this.classes = classes;
    }

    /** @param arguments the jars of kafka-storage and kafka-clients, and the folder of the bundle's classes */
    public static void main(String[] arguments) throws IOException {
        KafkaPatches storage = new KafkaPatches(Path.of(arguments[0]), Path.of(arguments[2]));
        storage.patch(LOG + "LogLoader", List.of("recoverLog"), KafkaPatches::failOnIoErrors, "FailedRecoveryTest");
        storage.patch(
                LOG + "LogValidator", List.of("assignOffsetsNonCompressed"), KafkaPatches::useCursor, "RecordCursorTest");
        KafkaPatches clients = new KafkaPatches(Path.of(arguments[1]), Path.of(arguments[2]));
        clients.patch(
                "org/apache/kafka/common/security/authenticator/SaslClientAuthenticator",
                List.of("receiveResponseOrToken", "receiveKafkaResponse"),
                KafkaPatches::limitResponse,
                "SaslLoginAtTlsPortTest");
    }

    /**
     * Takes IOException out of a catch clause, so that the log directory fails. Kafka takes any IOException for damage: it
     * empties the segment, and deletes the later ones. A disk that fills up would so destroy whole records.
     */
    private static boolean failOnIoErrors(MethodNode method) {
        return method.tryCatchBlocks.removeIf(block -> "java/io/IOException".equals(block.type));
    }

    /** Replaces {@code batch.iterator()} by {@code RecordCursor.over(batch, this.records)}, which allocates no records. */
    private static boolean useCursor(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof MethodInsnNode call && call.owner.equals(BATCH) && call.name.equals("iterator")) {
                method.instructions.insertBefore(call, new VarInsnNode(Opcodes.ALOAD, 0));
                method.instructions.insertBefore(
                        call, new FieldInsnNode(Opcodes.GETFIELD, LOG + "LogValidator", "records", RECORDS));
                method.instructions.set(
                        call,
                        new MethodInsnNode(
                                Opcodes.INVOKESTATIC,
                                "io/gregor/engine/log/RecordCursor",
                                "over",
                                "(L" + BATCH + ";" + RECORDS + ")Ljava/util/Iterator;"));
                return true;
            }
        }
        return false;
    }

    /**
     * Replaces {@code new NetworkReceive(node)} by one with a limit. A login without TLS at a port with TLS gets an alert, for
     * which Kafka allocates 336 MiB. If the heap lacks them, a thread that sends to other brokers ends the process.
     */
    private static boolean limitResponse(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof MethodInsnNode call
                    && call.owner.equals(RECEIVE)
                    && (call.name + call.desc).equals("<init>(Ljava/lang/String;)V")) {
                method.instructions.insertBefore(call, new LdcInsnNode(MAX_LOGIN_RESPONSE_BYTES));
                method.instructions.insertBefore(call, new InsnNode(Opcodes.SWAP));
                call.desc = "(ILjava/lang/String;)V";
                return true;
            }
        }
        return false;
    }

    private void patch(String className, List<String> methodNames, Predicate<MethodNode> change, String test)
            throws IOException {
        String file = className + ".class";
        ClassNode type = new ClassNode();
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
            new ClassReader(Files.readAllBytes(entries.getPath(file))).accept(type, 0);
        }
        for (String name : methodNames) {
            if (type.methods.stream().filter(method -> method.name.equals(name)).noneMatch(change)) {
                throw new IllegalStateException(className + "." + name + " has changed: jar=" + jar
                        + "; remove its patch if " + test + " passes without it");
            }
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        Files.createDirectories(classes.resolve(file).getParent());
        Files.write(classes.resolve(file), writer.toByteArray());
    }
}
