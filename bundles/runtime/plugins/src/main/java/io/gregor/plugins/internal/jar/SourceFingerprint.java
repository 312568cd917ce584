package io.gregor.plugins.internal.jar;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.kafka.common.utils.Utils;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.osgi.framework.Constants;

/**
 * A checksum of a plugin's jar that depends on its sources, but not on the JDK that has built it, nor on signatures. It
 * covers the version, the instructions of Gregor's classes, and all other files. It tells builds
 * apart, and is no protection against a forgery. Immutable.
 */
final class SourceFingerprint {
    private SourceFingerprint() {}

    static String of(Path file) throws IOException {
        Set<String> facts = new TreeSet<>();
        facts.add("version " + BundleManifest.headers(file).getValue(Constants.BUNDLE_VERSION));
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            for (JarEntry entry : jar.stream().toList()) {
                String name = entry.getName();
                if (name.startsWith("io/gregor/") && name.endsWith(".class")) {
                    addClass(jar, entry, facts);
                } else if (!entry.isDirectory() && !name.startsWith("META-INF/")) {
                    facts.add(name + " " + entry.getCrc());
                }
            }
        }
        CRC32 sum = new CRC32();
        facts.forEach(fact -> sum.update(Utils.utf8(fact + "\n")));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    private static void addClass(JarFile jar, JarEntry entry, Set<String> facts) throws IOException {
        ClassNode type = new ClassNode();
        try (InputStream content = jar.getInputStream(entry)) {
            new ClassReader(content).accept(type, ClassReader.SKIP_FRAMES);
        } catch (RuntimeException unreadable) {
            facts.add(entry.getName() + " " + entry.getCrc());
            return;
        }
        if ((type.access & Opcodes.ACC_SYNTHETIC) != 0) {
            return;
        }
        for (MethodNode method : type.methods) {
            List<String> steps = Stream.of(method.instructions.toArray())
                    .map(SourceFingerprint::meaning)
                    .filter(meaning -> !meaning.isEmpty())
                    .toList();
            if (!steps.isEmpty()) {
                facts.add(type.sourceFile + steps);
            }
        }
    }

    /** Empty for what compilers choose freely: variables, casts, plain jumps, and the members that they make up. */
    private static String meaning(AbstractInsnNode step) {
        int code = step.getOpcode();
        if (step instanceof MethodInsnNode call) {
            return call.name.matches(".*\\$.*|valueOf|requireNonNull") ? "" : call.name;
        } else if (step instanceof FieldInsnNode field) {
            return field.name.contains("$") ? "" : field.name;
        } else if (step instanceof LdcInsnNode constant) {
            return "=" + (constant.cst instanceof Double number ? Double.toHexString(number) : constant.cst);
        } else if (step instanceof IntInsnNode number) {
            return "=" + number.operand;
        }
        boolean isConstant = code >= Opcodes.ACONST_NULL && code <= Opcodes.DCONST_1;
        boolean isOperator = (code >= Opcodes.IADD && code <= Opcodes.IF_ACMPNE) || code >= Opcodes.IFNULL;
        return isConstant || isOperator ? "#" + code : "";
    }
}
