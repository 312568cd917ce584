package io.gregor.junit.client;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The test's own access to a cluster. Each call is one attempt: it throws {@link NotYetException} if another may succeed,
 * and IllegalArgumentException if the cluster refuses. Shared: any thread.
 */
public interface Client {
    /** The user of the nodes and of this client, if the cluster has users or ACLs. */
    String USER = "gregor-junit";

    record Partition(int index, int leader, List<Integer> replicas, List<Integer> isr) {}

    record Content(@Nullable ByteBuffer key, @Nullable ByteBuffer value, Map<String, String> headers) {}

    record Stored(long offset, Content content) {}

    record NewTopic(String name, int partitions, Map<String, String> settings) {}

    record Acl(String user, String operation, String type, String name) {}

    /** The members are their client ids. */
    record Membership(String state, List<String> members) {}

    void format(Path directory, String clusterId, int nodeId, boolean isController);

    /** Takes one command line, or the words of a command. Returns its output. */
    String shell(Path home, List<String> command);

    /** Runs a command that lists something, and returns the cells by their names in JSON. */
    List<Map<String, String>> rows(Path home, String command);

    /** Returns the sum of a plugin's metric on one node, over the series that have all these labels. */
    double metric(Path home, String name, List<String> labels);

    /** Returns a client that logs in as another user. */
    Client as(String user, String password);

    /** Succeeds if the node has opened its listeners. */
    void checkStarted(int nodeId, Path home);

    /** Succeeds if each running broker knows all that run. */
    void checkBrokers();

    /** The names by the topics' ids, as all running brokers have them. */
    Map<String, String> topics();

    /** As all running brokers have them; empty if there is no such topic. */
    List<Partition> partitions(String topic);

    void create(NewTopic topic);

    void deleteTopics(Set<String> ids);

    long newProducerId();

    /** Stores the record once for a producer id, however often it is called. */
    void write(long producerId, String topic, Content content);

    /** The committed records from an offset, or from the partition's start if that is later. */
    List<Stored> read(String topic, int partition, long offset);

    int coordinator(String group);

    Membership membership(String group);

    /** The offsets by partition. */
    Map<Integer, Long> committed(String group, String topic);

    /** Refuses if a group has members. */
    void deleteGroups();

    /** Stores SCRAM credentials for the passwords by user, and the ACLs. */
    void secure(Map<String, String> passwords, List<Acl> acls);

    /** What a wipe does not undo: dynamic settings, quotas, users, ACLs and open transactions. */
    Set<String> lastingState();

    /** Has the topic of the groups created, and does not wait for it. The first consumer would back off meanwhile. */
    void prepareGroups();

    /** Runs steps whose calls on this thread share one connection to each broker. */
    void connected(Runnable steps);
}
