package io.gregor.itest;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads a node's threads, heap and MBeans over JMX. Owned by the test thread. */
public final class NodeJmx implements AutoCloseable {
    private final JMXConnector connector;
    private final MBeanServerConnection beans;

    private NodeJmx(JMXConnector connector) throws IOException {
        this.connector = connector;
        this.beans = connector.getMBeanServerConnection();
    }

    /** Attaches to the current process. After a restart, attach again. */
    public static NodeJmx attach(GregorProcess node) throws IOException {
        return attach(node.pid());
    }

    /** Attaches to the JVM of any node. */
    public static NodeJmx attach(long pid) throws IOException {
        try {
            VirtualMachine machine = VirtualMachine.attach(String.valueOf(pid));
            String address = machine.startLocalManagementAgent();
            machine.detach();
            return new NodeJmx(JMXConnectorFactory.connect(new JMXServiceURL(address)));
        } catch (AttachNotSupportedException unexpected) {
            throw new IOException("pid=" + pid, unexpected);
        }
    }

    /** The sorted names of the live threads with this prefix. */
    public List<String> threads(String beginning) {
        try {
            ThreadMXBean threads = ManagementFactory.newPlatformMXBeanProxy(
                    beans, ManagementFactory.THREAD_MXBEAN_NAME, ThreadMXBean.class);
            return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                    .filter(Objects::nonNull)
                    .map(ThreadInfo::getThreadName)
                    .filter(name -> name.startsWith(beginning))
                    .sorted()
                    .toList();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** The bytes that the live threads whose names begin like this have allocated. */
    public long allocatedBytes(String beginning) throws IOException {
        var threads = ManagementFactory.newPlatformMXBeanProxy(
                beans, ManagementFactory.THREAD_MXBEAN_NAME, com.sun.management.ThreadMXBean.class);
        return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(thread -> thread != null && thread.getThreadName().startsWith(beginning))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.getThreadId()))
                .sum();
    }

    /** Bytes of the heap that are in use after a collection. */
    public long heapAfterCollection() throws IOException {
        MemoryMXBean memory = ManagementFactory.newPlatformMXBeanProxy(
                beans, ManagementFactory.MEMORY_MXBEAN_NAME, MemoryMXBean.class);
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    /** The sorted canonical names of the MBeans that match the pattern. */
    public Set<String> names(String pattern) throws IOException, JMException {
        return beans.queryNames(new ObjectName(pattern), null).stream()
                .map(ObjectName::getCanonicalName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The sorted distinct values of a key property among the MBeans that match the pattern. */
    public Set<String> values(String pattern, String key) throws IOException, JMException {
        return beans.queryNames(new ObjectName(pattern), null).stream()
                .map(name -> name.getKeyProperty(key))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** {@code name:type} of each attribute of an MBean, in order. */
    public List<String> attributes(String name) throws IOException, JMException {
        return Arrays.stream(beans.getMBeanInfo(new ObjectName(name)).getAttributes())
                .map((MBeanAttributeInfo attribute) -> attribute.getName() + ":" + attribute.getType())
                .sorted()
                .toList();
    }

    /** The {@link #attributes} of each MBean that matches. One that goes meanwhile, as unused gauges do, is left out. */
    public Map<String, List<String>> attributesOfAll(String pattern) throws IOException, JMException {
        Map<String, List<String>> all = new TreeMap<>();
        for (String name : names(pattern)) {
            try {
                all.put(name, attributes(name));
            } catch (InstanceNotFoundException gone) {
                // It has expired since the query.
            }
        }
        return all;
    }

    /** Dumps the MBeans that match the pattern, one attribute per line. Unreadable attributes have no value. */
    public String everything(String pattern) throws IOException, JMException {
        StringBuilder all = new StringBuilder();
        for (Map.Entry<String, List<String>> bean : attributesOfAll(pattern).entrySet()) {
            ObjectName name = new ObjectName(bean.getKey());
            all.append(bean.getKey()).append('\n');
            for (String typed : bean.getValue()) {
                String attribute = typed.substring(0, typed.lastIndexOf(':'));
                try {
                    Object value = beans.getAttribute(name, attribute);
                    all.append(attribute)
                            .append('=')
                            .append(value instanceof Object[] several ? Arrays.deepToString(several) : value)
                            .append('\n');
                } catch (JMException | RuntimeException unreadable) {
                    all.append(attribute).append(" cannot be read\n");
                }
            }
        }
        return all.toString();
    }

    /** Reads a numeric attribute. */
    public double number(String name, String attribute) throws IOException, JMException {
        return ((Number) beans.getAttribute(new ObjectName(name), attribute)).doubleValue();
    }

    /** Calls an operation without arguments. */
    public void call(String name, String operation) throws IOException, JMException {
        beans.invoke(new ObjectName(name), operation, new Object[0], new String[0]);
    }

    /** A line for each loaded class and its loader, after a full collection. */
    public String classesAfterCollection() throws IOException, JMException {
        heapAfterCollection();
        return (String) beans.invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "vmClassHierarchy",
                new Object[] {new String[0]},
                new String[] {String[].class.getName()});
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
