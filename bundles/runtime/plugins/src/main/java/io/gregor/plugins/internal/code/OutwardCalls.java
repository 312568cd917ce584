package io.gregor.plugins.internal.code;

import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The calls of one class that need the plugin's context class loader. In a class that knows the node, these are all.
 * In a library, they are those that may reach code which reads the loader and has no guard of its own. That spares the
 * inner loops of parsers and ciphers. Immutable.
 *
 * @param library the first three parts of the class's package, with a slash; empty if all calls count
 */
record OutwardCalls(String library) implements Predicate<AbstractInsnNode> {
    private static final int PARTS = 3;
    private static final Pattern WITHOUT_LOADER = Pattern.compile(
            "java/(lang/(Object|String|StringBuilder|Math|Character"
                    + "|Integer|Long|Double)|math/\\w+|nio/\\w*Buffer|util/(Arrays|Objects|Iterator|\\w*(List|Map|Set)))");

    static OutwardCalls of(String internalName, byte[] classFile) {
        String constants = new String(classFile, StandardCharsets.ISO_8859_1);
        if (Stream.of("kafka/", "io/gregor/", "org/osgi/").anyMatch(constants::contains)) {
            return new OutwardCalls("");
        }
        int end = 0;
        for (int part = 0; part < PARTS && internalName.indexOf('/', end) >= 0; part++) {
            end = internalName.indexOf('/', end) + 1;
        }
        return new OutwardCalls(internalName.substring(0, end));
    }

    @Override
    public boolean test(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return library.isEmpty()
                    || !(call.owner.startsWith(library)
                            || (call.owner.equals("java/lang/System") && call.name.equals("arraycopy"))
                            || WITHOUT_LOADER.matcher(call.owner).matches());
        }
        return instruction instanceof InvokeDynamicInsnNode;
    }
}
