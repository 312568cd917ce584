package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Node;
import io.gregor.testkit.Commands;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What survives a full garbage collection of a node. Immutable. */
record LiveHeap(long bytes, long directBuffers) {
    private static final Pattern CLASS_LINE = Pattern.compile("(?m)^ *\\d+: +(\\d+) +(\\d+) +(\\S+)");

    static LiveHeap of(Node node) throws IOException, InterruptedException {
        return parse(Commands.run(List.of(Commands.jdkTool("jcmd"), Long.toString(node.pid()), "GC.class_histogram")));
    }

    /** Leaves out the fillers with which newer JVMs cover dead objects. */
    static LiveHeap parse(String histogram) {
        long bytes = 0;
        long directBuffers = 0;
        for (Matcher line = CLASS_LINE.matcher(histogram); line.find(); ) {
            bytes += line.group(3).contains("jdk.internal.vm.Filler") ? 0 : Long.parseLong(line.group(2));
            directBuffers += line.group(3).equals("java.nio.DirectByteBuffer") ? Long.parseLong(line.group(1)) : 0;
        }
        if (bytes == 0) {
            throw new IllegalStateException("jcmd gave no class histogram: " + histogram.strip());
        }
        return new LiveHeap(bytes, directBuffers);
    }
}
