package io.gregor.cluster;

import io.gregor.cluster.internal.report.ReportJson;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.ClusterView;
import io.gregor.internal.cluster.ClusterView.Answer;
import io.gregor.internal.cluster.ClusterView.Status;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.PeerException.Kind;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.node.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Collects the {@link NodeReports} of all nodes. It does not wait for fenced brokers. Shared: any thread. */
@Component
public final class ClusterSurvey implements ClusterView {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** This node is known to run, so it is worth waiting for. */
    private static final Duration LOCAL_TIMEOUT = Duration.ofSeconds(30);

    private final Peers peers;

    /** Called by Declarative Services. */
    @Activate
    public ClusterSurvey(@Reference Peers peers) {
        this.peers = peers;
    }

    @Override
    public boolean isAlone() {
        return peers.nodes().size() == 1;
    }

    @Override
    public CompletableFuture<List<Answer<Status>>> statuses() {
        return askAll(NodeReports.STATUS, ReportJson::status);
    }

    @Override
    public CompletableFuture<List<Answer<List<JournalEntry>>>> journals() {
        return askAll(NodeReports.JOURNAL, ReportJson::journal);
    }

    private <T> CompletableFuture<List<Answer<T>>> askAll(String operation, Function<byte[], T> parser) {
        List<CompletableFuture<Answer<T>>> answers = peers.nodes().stream()
                .map(node -> ask(node, operation)
                        .thenApply(report -> new Answer<T>(node, Optional.of(parser.apply(report)), Optional.empty()))
                        .exceptionally(
                                fault -> new Answer<T>(node, Optional.empty(), Optional.of(failure(node, fault)))))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> answers.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<byte[]> ask(ClusterNode node, String operation) {
        if (node.isFenced() && !node.isLocal() && !node.roles().contains(Role.CONTROLLER)) {
            return CompletableFuture.failedFuture(new PeerException(Kind.UNREACHABLE, node.id(), "is fenced"));
        }
        return peers.call(node.id(), operation, new byte[0], node.isLocal() ? LOCAL_TIMEOUT : TIMEOUT);
    }

    private static PeerException failure(ClusterNode node, Throwable fault) {
        return Errors.maybeUnwrapException(fault) instanceof PeerException known
                ? known
                : new PeerException(Kind.FAILED, node.id(), "its report cannot be read: run the command on that node");
    }
}
