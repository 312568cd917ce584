package io.gregor.tools.recover;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.node.internal.directory.DirectoryContent;
import io.gregor.shared.metadata.Recovery;
import io.gregor.tools.metadata.MetadataFolder;
import io.gregor.tools.options.UsageException;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.properties.MetaProperties;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.util.FileLock;
import org.apache.kafka.snapshot.Snapshots;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** One run of {@code gregor recover}: its steps in their order. Each refusal is a {@link UsageException}. Owned by the main thread. */
record QuorumRecovery(NodeConfig config, Optional<Path> from, InstantSource clock, PrintStream out) {
    private static final int CONNECT_LIMIT_MS = 3_000;

    void run(boolean isConfirmed) throws IOException {
        MetaProperties own = identity();
        Path source = from.orElse(folder());
        require(
                Files.isDirectory(source),
                "folder=" + source + " does not exist; give a copy of " + folder().getFileName() + " to --from");
        requireSameCluster(source, own);
        boolean isController = config.roles().contains(Role.CONTROLLER);
        require(
                isController || !isConfirmed,
                "this node is no controller; copy the folder to a controller, and give it to --from there");
        try (Closeable _ = isConfirmed ? lock() : () -> {}) {
            MetadataCopy copy = new MetadataCopy(source);
            copy.describe().forEach(out::println);
            out.println();
            if (!isController) {
                out.print(RecoveryText.OF_BROKER);
                return;
            }
            RecoveredSnapshot snapshot =
                    new RecoveredSnapshot(copy, margins(copy), new RaisedNumbers(clock.instant()), voters(copy, own));
            requireSilence(copy);
            RecoveryText text = new RecoveryText(config, own.clusterId().orElseThrow(), snapshot);
            out.print(isConfirmed ? text.done(replaceFolder(snapshot)) : text.dryRun());
        }
    }

    /** Takes the lock that a running node holds. */
    private Closeable lock() throws IOException {
        FileLock lock = new FileLock(
                config.metadataLogDir().resolve(LogManager.LOCK_FILE_NAME).toFile());
        boolean isTaken = lock.tryLock();
        if (!isTaken) {
            lock.unlockAndClose();
        }
        require(isTaken, "a node runs on directory=" + config.metadataLogDir() + "; stop it first");
        return lock::unlockAndClose;
    }

    private Path folder() {
        return config.metadataLogDir().resolve(Topic.CLUSTER_METADATA_TOPIC_PARTITION.toString());
    }

    private MetaProperties identity() throws IOException {
        Path file = DirectoryContent.metaFile(config.metadataLogDir());
        require(
                Files.exists(file),
                "directory=" + config.metadataLogDir()
                        + " is not formatted; give a new controller the cluster's id with"
                        + " gregor format -t CLUSTER_ID --no-initial-controllers");
        MetaProperties own = DirectoryContent.parse(file);
        require(
                own.nodeId().orElse(-1) == config.nodeId() && own.clusterId().isPresent(),
                "file=" + file + " does not belong to node.id=" + config.nodeId() + "; give this node's configuration");
        return own;
    }

    /** The folder itself has no cluster id, so only a folder beside its node's file can be checked. */
    private static void requireSameCluster(Path source, MetaProperties own) throws IOException {
        Path file = source.toAbsolutePath().resolveSibling(DirectoryContent.metaFile(Path.of("")));
        require(
                Files.notExists(file)
                        || DirectoryContent.parse(file).clusterId().equals(own.clusterId()),
                "file=" + file + " has another cluster.id than this node; format this node with the id of the copy");
    }

    private int margins(MetadataCopy copy) throws IOException {
        long own = Files.isDirectory(folder())
                ? new MetadataFolder(folder()).snapshotId().offset()
                : 0;
        return 1 + (int) Math.max(0, Recovery.count(own) - Recovery.count(copy.endOffset()));
    }

    /** A static quorum stays static only if this node is its only voter. Other controllers can join only a dynamic quorum. */
    private Optional<VoterSet> voters(MetadataCopy copy, MetaProperties own) {
        if (copy.voters().isEmpty() && staticVoters().keySet().equals(Set.of(config.nodeId()))) {
            return Optional.empty();
        }
        require(
                copy.image()
                        .features()
                        .metadataVersionOrThrow()
                        .isAtLeast(KRaftVersion.KRAFT_VERSION_1.bootstrapMetadataVersion()),
                "the copy's metadata.version is too old for a dynamic quorum; list only this node in "
                        + QuorumConfig.QUORUM_VOTERS_CONFIG + " of each file");
        Map<ListenerName, InetSocketAddress> listeners = new LinkedHashMap<>();
        for (Endpoint one : config.advertisedListeners(Role.CONTROLLER)) {
            require(
                    !Utils.isBlank(one.host()) && one.port() > 0,
                    "listener=" + one.listener() + " lacks a host or a port; write both into advertised.listeners");
            listeners.put(
                    ListenerName.normalised(one.listener()),
                    InetSocketAddress.createUnresolved(one.host(), one.port()));
        }
        return Optional.of(VoterSet.fromMap(Map.of(
                config.nodeId(),
                VoterSet.VoterNode.of(
                        ReplicaKey.of(config.nodeId(), own.directoryId().orElseThrow()),
                        Endpoints.fromInetSocketAddresses(listeners),
                        Feature.KRAFT_VERSION.supportedVersionRange()))));
    }

    private Map<Integer, InetSocketAddress> staticVoters() {
        return QuorumConfig.parseVoterConnections(new QuorumConfig(config.values()).voters());
    }

    /**
     * An open port is enough to refuse, so the command needs no login. A running voter and this node may still be a majority. The copy does not
     * know the voters of an earlier recovery, so this node's own metadata and its file count too.
     */
    private void requireSilence(MetadataCopy copy) {
        Map<InetSocketAddress, String> old = new LinkedHashMap<>();
        staticVoters().forEach((id, address) -> old.put(address, "voter=" + id));
        for (VoterSet voters : List.of(copy.voters(), ownVoters())) {
            voters.voterIds()
                    .forEach(id -> Utils.toList(voters.listeners(id).votersRecordEndpoints()).stream()
                            .findFirst()
                            .ifPresent(at ->
                                    old.put(InetSocketAddress.createUnresolved(at.host(), at.port()), "voter=" + id)));
        }
        QuorumConfig.parseBootstrapServers(new QuorumConfig(config.values()).bootstrapServers())
                .forEach(address ->
                        old.putIfAbsent(address, "a server of " + QuorumConfig.QUORUM_BOOTSTRAP_SERVERS_CONFIG));
        old.forEach(
                (address, who) -> require(
                        !answers(address),
                        who + " answers at " + Utils.formatAddress(address.getHostString(), address.getPort())
                                + "; if a majority has its disks, start those controllers, and otherwise stop all controllers first"));
    }

    /** A damaged folder of this node must not prevent a recovery from another copy. */
    private VoterSet ownVoters() {
        try {
            return new MetadataCopy(folder()).voters();
        } catch (IOException | RuntimeException unusable) {
            return VoterSet.empty();
        }
    }

    private static boolean answers(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()), CONNECT_LIMIT_MS);
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    /**
     * Returns where the previous files are kept. A node loads only its latest snapshot, so the recovery is whole as soon as that file
     * has its name, and a crash before that changes nothing.
     */
    private Path replaceFolder(RecoveredSnapshot snapshot) throws IOException {
        List<Path> previous;
        try (Stream<Path> files = Files.list(Files.createDirectories(folder()))) {
            previous = files.filter(Files::isRegularFile).toList();
        }
        Path kept = Files.createDirectory(
                folder().resolveSibling(UnifiedLog.logStrayDirName(Topic.CLUSTER_METADATA_TOPIC_PARTITION)));
        for (Path file : previous) {
            Path copy = Files.copy(file, kept.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            Utils.flushFileIfExists(copy);
        }
        Utils.flushDir(kept);
        Utils.flushDir(config.metadataLogDir());
        snapshot.writeInto(folder());
        for (Path file : previous) {
            if (!file.equals(Snapshots.snapshotPath(folder(), snapshot.id()))) {
                Files.delete(file);
            }
        }
        Utils.flushDir(folder());
        return kept;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new UsageException("nothing was changed: " + otherwise);
        }
    }
}
