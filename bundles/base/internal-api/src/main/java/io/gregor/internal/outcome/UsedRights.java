package io.gregor.internal.outcome;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** Tells which rights the principals have used at one role. A service of {@code authorization}, with the property {@code role}. Shared: any thread. */
public interface UsedRights {

    /** Begins each loss that names clients. The status finds in the journal by these words that somebody has confirmed a cut-off. */
    String CUT_OFF = "it cuts off ";

    /** How long a use is remembered, which is long enough for a weekly job. */
    long KEPT_MS = TimeUnit.DAYS.toMillis(8);

    /**
     * That a principal was allowed one operation on one resource from one host. Times are in milliseconds since the epoch. Immutable.
     *
     * @param name that of the resource. A name that ends in {@link #MORE} stands for many resources with that prefix, so that only an ACL for
     *     such a prefix allows the use
     * @param address that of the host, or {@link #FURTHER_HOSTS}
     */
    record Use(
            String principal,
            AclOperation operation,
            ResourceType type,
            String name,
            String address,
            long firstMs,
            long lastMs) {

        /** Stands for the hosts that a node had no room for. No client has this address, so only an ACL for all hosts allows such a use. */
        public static final String FURTHER_HOSTS = "0.0.0.0";

        /** Ends the name of a use of many resources. */
        public static final String MORE = "*";

        /** Whether the client has asked for all resources of a type. Without the right it gets no error, but a shorter list. */
        public boolean listsAll() {
            return operation == AclOperation.DESCRIBE && name.equals(MORE);
        }

        /** Returns the address without its zone, which may name an interface of another machine. */
        public InetAddress host() {
            return InetAddress.ofLiteral(address.split("%", 2)[0]);
        }

        /** Returns the host for people. */
        public String hostText() {
            return address.equals(FURTHER_HOSTS) ? "further hosts" : address;
        }

        /** Returns the same use as one of the {@link #FURTHER_HOSTS}. */
        public Use fromFurtherHosts() {
            return new Use(principal, operation, type, name, FURTHER_HOSTS, firstMs, lastMs);
        }

        /** Returns the rights of which the principal needs one. A right on the cluster also lets a client create or delete topics, and list the groups. */
        public List<Use> alternatives() {
            boolean isOfCluster = type == ResourceType.TOPIC
                    ? operation == AclOperation.CREATE || operation == AclOperation.DELETE
                    : type == ResourceType.GROUP && listsAll();
            return isOfCluster
                    ? List.of(
                            this,
                            new Use(
                                    principal,
                                    operation,
                                    ResourceType.CLUSTER,
                                    Resource.CLUSTER_NAME,
                                    address,
                                    firstMs,
                                    lastMs))
                    : List.of(this);
        }

        /** Whether the principal acts as a node. Nodes call each other all the time, so an older use is that of a node's former login. */
        public boolean isOfNode(long nowMs) {
            return operation == AclOperation.CLUSTER_ACTION && nowMs - lastMs < 30_000;
        }
    }

    /**
     * The uses of the last eight days. The names of the components are stored, and sent to other nodes. Immutable.
     *
     * @param sinceMs when the role began to remember; 0 if the role is open
     * @param fullMs when the role last had to drop a use without a trace; 0 if the role has dropped none
     */
    record Memory(long sinceMs, long fullMs, List<Use> uses) {
        /** Whether a use of the last eight days is missing. */
        public boolean lacksUses(long nowMs) {
            return fullMs > 0 && nowMs - fullMs < KEPT_MS;
        }
    }

    /** Returns a snapshot. */
    Memory memory();

    /** Returns the rights that the authorizer has denied since the node started, within the same bounds. */
    List<Use> denials();
}
