package io.gregor.plugins.internal.code;

import io.gregor.internal.context.PluginContext;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Turns the body of a method into {@code entered = enter(Own.class); try { body } finally { leave(entered); }}; see
 * {@link PluginContext}. Code without {@link OutwardCalls} stays as it is. No handler may
 * cover a constructor's call of {@code super} or {@code this}, so the code before and after it is guarded separately.
 * Owned by the thread that loads the class.
 */
final class ContextGuard {
    private static final String CONTEXT = Type.getInternalName(PluginContext.class);
    private static final String OBJECT = "java/lang/Object";
    private static final String CONSTRUCTOR = "<init>";

    private final String owner;
    private final MethodNode method;
    private final OutwardCalls outward;

    /** The local variable for the result of {@code enter}. */
    private final int entered;

    private ContextGuard(String owner, MethodNode method, OutwardCalls outward) {
        this.owner = owner;
        this.method = method;
        this.outward = outward;
        this.entered = method.maxLocals;
    }

    static void add(String owner, MethodNode method, OutwardCalls outward) {
        // In a subclass of Thread, the guard would call itself.
        if (method.name.equals("getContextClassLoader") || method.name.equals("setContextClassLoader")) {
            return;
        }
        ContextGuard guard = new ContextGuard(owner, method, outward);
        List<AbstractInsnNode> code = List.of(method.instructions.toArray());
        if (!method.name.equals(CONSTRUCTOR)) {
            guard.around(code, false);
            return;
        }
        int call = callOfSuper(code);
        if (call >= 0 && guard.isDividedAt(code, call)) {
            guard.around(code.subList(0, call), true);
            guard.around(code.subList(call + 1, code.size()), false);
        }
    }

    /** The index of the only call of a constructor that follows no {@code new}; otherwise -1. */
    private static int callOfSuper(List<AbstractInsnNode> code) {
        int found = -1;
        int created = 0;
        for (int i = 0; i < code.size(); i++) {
            if (code.get(i).getOpcode() == Opcodes.NEW) {
                created++;
            } else if (code.get(i) instanceof MethodInsnNode call && call.name.equals(CONSTRUCTOR)) {
                if (created > 0) {
                    created--;
                } else if (found >= 0) {
                    return -1;
                } else {
                    found = i;
                }
            }
        }
        return created == 0 ? found : -1;
    }

    /** Whether no jump or handler leads past this call. Groovy's constructors, for instance, have such jumps. */
    private boolean isDividedAt(List<AbstractInsnNode> code, int call) {
        for (int i = 0; i < code.size(); i++) {
            if (code.get(i) instanceof FrameNode frame && isBeforeSuper(frame) != (i < call)) {
                return false;
            }
        }
        return method.tryCatchBlocks.stream().allMatch(block -> method.instructions.indexOf(block.start) > call);
    }

    private static boolean isBeforeSuper(FrameNode frame) {
        return frame.local.indexOf(Opcodes.UNINITIALIZED_THIS) == 0;
    }

    private void around(List<AbstractInsnNode> code, boolean isBeforeSuper) {
        if (code.stream().noneMatch(outward)) {
            return;
        }
        InsnList all = method.instructions;
        for (AbstractInsnNode one : code) {
            if (one instanceof FrameNode frame) {
                frame.local = withEntered(frame.local);
            } else if (one.getOpcode() >= Opcodes.IRETURN && one.getOpcode() <= Opcodes.RETURN) {
                all.insertBefore(one, leave());
            }
        }
        LabelNode start = new LabelNode();
        LabelNode end = new LabelNode();
        LabelNode handler = new LabelNode();
        all.insertBefore(code.get(0), enter(start));
        all.insert(code.get(code.size() - 1), end);
        if (isBeforeSuper) {
            all.insert(end, leave());
        }
        Object[] locals = withEntered(isBeforeSuper ? List.of(Opcodes.UNINITIALIZED_THIS) : List.of())
                .toArray();
        all.add(handler);
        all.add(new FrameNode(Opcodes.F_NEW, locals.length, locals, 1, new Object[] {"java/lang/Throwable"}));
        all.add(leave());
        all.add(new InsnNode(Opcodes.ATHROW));
        method.tryCatchBlocks.add(new TryCatchBlockNode(start, end, handler, null));
        method.maxLocals = entered + 1;
        method.maxStack = Math.max(method.maxStack + 1, 2);
    }

    private List<Object> withEntered(List<Object> locals) {
        List<Object> all = new ArrayList<>(locals);
        int slots = locals.stream()
                .mapToInt(type -> Opcodes.LONG.equals(type) || Opcodes.DOUBLE.equals(type) ? 2 : 1)
                .sum();
        for (; slots < entered; slots++) {
            all.add(Opcodes.TOP);
        }
        all.add(OBJECT);
        return all;
    }

    private InsnList enter(LabelNode start) {
        InsnList code = new InsnList();
        code.add(new LdcInsnNode(Type.getObjectType(owner)));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, CONTEXT, "enter", "(Ljava/lang/Class;)Ljava/lang/Object;"));
        code.add(new VarInsnNode(Opcodes.ASTORE, entered));
        code.add(start);
        return code;
    }

    private InsnList leave() {
        InsnList code = new InsnList();
        code.add(new VarInsnNode(Opcodes.ALOAD, entered));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, CONTEXT, "leave", "(Ljava/lang/Object;)V"));
        return code;
    }
}
