package io.gregor.plugins.internal.code;

import io.gregor.internal.context.PluginContext;
import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites a class of a plugin while it is loaded, so that it runs as on Kafka's class path whoever calls it. Only the
 * bodies of methods change, so reflection and serialization see the class as it was compiled. Immutable; any thread.
 */
final class Weaver {
    /** The only package that woven code needs. */
    static final String PACKAGE = PluginContext.class.getPackageName();

    private static final Logger LOGGER = LoggerFactory.getLogger(Weaver.class);

    private Weaver() {}

    /** Returns the given bytes if they cannot be read, and leaves it to the JVM to refuse them. */
    static byte[] weave(String className, byte[] bytes) {
        Set<String> tooLarge = new HashSet<>();
        while (true) {
            try {
                return weave(bytes, tooLarge);
            } catch (RuntimeException fault) {
                if (!(fault instanceof MethodTooLargeException large
                        && tooLarge.add(large.getMethodName() + large.getDescriptor()))) {
                    LOGGER.warn(
                            "a class of a plugin runs with its caller's context class loader: class={} reason={}",
                            className,
                            fault.toString());
                    return bytes;
                }
            }
        }
    }

    private static byte[] weave(byte[] bytes, Set<String> skipped) {
        ClassReader reader = new ClassReader(bytes);
        ClassNode type = new ClassNode();
        reader.accept(type, ClassReader.EXPAND_FRAMES);
        // Older classes need not have frames. They are libraries, which newer classes call.
        boolean hasFrames = (type.version & 0xFFFF) >= Opcodes.V1_7;
        OutwardCalls outward = OutwardCalls.of(type.name, bytes);
        for (MethodNode method : type.methods) {
            if (!skipped.contains(method.name + method.desc)) {
                RegistryCalls.redirect(method);
                if (hasFrames) {
                    ContextGuard.add(type.name, method, outward);
                }
            }
        }
        ClassWriter writer = new ClassWriter(reader, 0);
        type.accept(writer);
        return writer.toByteArray();
    }
}
