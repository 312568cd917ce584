package io.gregor.plugins.internal.code;

import io.gregor.internal.context.PluginBeans;
import io.gregor.internal.context.PluginDrivers;
import io.gregor.internal.context.PluginLibraries;
import io.gregor.internal.context.PluginProviders;
import java.util.Arrays;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Leads a method's calls of the JVM's registries through classes that know of a plugin's versions. A call whose result
 * depends on its caller's class loader stays in the method. Immutable; any thread.
 */
final class RegistryCalls {
    private static final String MANAGER = "java/sql/DriverManager";
    private static final String SERVER = "javax/management/MBeanServer";

    private RegistryCalls() {}

    static void redirect(MethodNode method) {
        InsnList code = method.instructions;
        for (AbstractInsnNode one : code.toArray()) {
            if (one instanceof MethodInsnNode call) {
                switch (call.owner) {
                    case MANAGER -> ofDrivers(code, call);
                    case SERVER -> ofBeans(code, call);
                    case "java/security/Security" -> ofProviders(code, call);
                    case "java/lang/System", "java/lang/Runtime" -> ofLibraries(code, call);
                    default -> {}
                }
            } else if (one instanceof InvokeDynamicInsnNode lambda
                    && Arrays.stream(lambda.bsmArgs)
                            .anyMatch(argument -> argument instanceof Handle to && MANAGER.equals(to.getOwner()))) {
                code.insertBefore(lambda, searchDrivers());
            }
        }
    }

    private static void ofDrivers(InsnList code, MethodInsnNode call) {
        switch (call.name) {
            case "registerDriver", "deregisterDriver" -> code.set(call, to(PluginDrivers.class, call.name, call.desc));
            case "getConnection" -> code.insertBefore(call, searchDrivers());
            case "getDriver", "getDrivers", "drivers" -> {
                Type answer = Type.getReturnType(call.desc);
                code.insertBefore(call, searchDrivers());
                code.insert(call, to(PluginDrivers.class, "unwrap", Type.getMethodDescriptor(answer, answer)));
            }
            default -> {}
        }
    }

    private static MethodInsnNode searchDrivers() {
        return to(PluginDrivers.class, "search", "()V");
    }

    private static void ofBeans(InsnList code, MethodInsnNode call) {
        switch (call.name) {
            case "registerMBean", "unregisterMBean", "isRegistered" ->
                code.set(call, to(PluginBeans.class, call.name, "(L" + SERVER + ";" + call.desc.substring(1)));
            default -> {}
        }
    }

    private static void ofProviders(InsnList code, MethodInsnNode call) {
        switch (call.name) {
            case "addProvider", "insertProviderAt", "removeProvider" ->
                code.set(call, to(PluginProviders.class, call.name, call.desc));
            default -> {}
        }
    }

    private static void ofLibraries(InsnList code, MethodInsnNode call) {
        if (call.name.equals("load")) {
            code.insertBefore(call, to(PluginLibraries.class, "loadable", "(Ljava/lang/String;)Ljava/lang/String;"));
        }
    }

    private static MethodInsnNode to(Class<?> owner, String name, String descriptor) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(owner), name, descriptor);
    }
}
