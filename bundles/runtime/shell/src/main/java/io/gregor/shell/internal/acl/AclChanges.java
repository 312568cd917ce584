package io.gregor.shell.internal.acl;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.transport.TransportView;
import io.gregor.shell.internal.brokers.BrokerCalls;
import io.gregor.shell.internal.brokers.Brokers;
import io.gregor.shell.internal.change.ClusterEdit;
import io.gregor.shell.internal.change.ClusterEditor;
import io.gregor.shell.internal.change.EditKind;
import io.gregor.shell.internal.change.Subjects;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.ParsedArguments;
import io.gregor.shell.internal.output.Details;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.network.ServerConnectionId;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.image.MetadataImage;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Plans the addition and the removal of ACLs, and their undo. Shared: any thread. */
@Component(service = AclChanges.class)
public final class AclChanges implements EditKind {
    private static final Pattern CLIENT_ID_OF_NODE = Pattern.compile("\\d+|(broker|raft-client)-\\d.*");

    private final Brokers brokers;
    private final ClusterEditor editor;
    private final NodeConfig node;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Authorization> authorizations = List.of();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<TransportView> transports = List.of();

    /** Called by Declarative Services. */
    @Activate
    public AclChanges(@Reference Brokers brokers, @Reference ClusterEditor editor, @Reference NodeConfig node) {
        this.editor = editor;
        this.brokers = brokers;
        this.node = node;
    }

    public Details add(Caller caller, ParsedArguments words) {
        return make(caller, words, present -> AclChange.adding(new AclWords(words).toAdd(), present));
    }

    public Details remove(Caller caller, ParsedArguments words) {
        return make(caller, words, present -> AclChange.removing(new AclWords(words).named(), present));
    }

    @Override
    public boolean isIn(JournalEntry entry) {
        return AclChange.isIn(entry);
    }

    @Override
    public void requireRights(Caller caller, JournalEntry entry) {
        requireRights(caller);
    }

    private static void requireRights(Caller caller) {
        caller.require(AclOperation.ALTER, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }

    @Override
    public ClusterEdit planUndo(JournalEntry entry, ParsedArguments words) {
        return reviewed(words, present -> AclChange.undoing(entry, present));
    }

    private Details make(Caller caller, ParsedArguments words, Function<Set<AclBinding>, AclChange> plan) {
        requireRights(caller);
        return editor.make(caller, () -> reviewed(words, plan), words.has("--dry-run"))
                .result();
    }

    private Edit reviewed(ParsedArguments words, Function<Set<AclBinding>, AclChange> plan) {
        List<AclReview.Login> nodes = brokers.with(this::connectedNodes);
        Set<AclBinding> present = present();
        AclChange change = plan.apply(present);
        if (change.acls().isEmpty()) {
            return new Edit(change, change.warnings(), this::present);
        }
        AclReview review = new AclReview(change, present, node.values().originals());
        List<String> warnings = new ArrayList<>(review.objections(nodes));
        if (!warnings.isEmpty() && !words.has("--force")) {
            throw new IllegalArgumentException(
                    "refused, nothing was changed: " + String.join("; ", warnings) + "; --force does it anyway");
        }
        warnings.addAll(change.warnings());
        warnings.addAll(review.warnings());
        return new Edit(change, warnings, this::present);
    }

    private record Edit(AclChange change, List<String> warnings, Supplier<Set<AclBinding>> present)
            implements ClusterEdit {
        @Override
        public Subjects subjects() {
            return change.subjects();
        }

        /** Kafka has no request that only validates ACLs. The authorizer may refuse some and take the others. */
        @Override
        public Stored send(BrokerCalls calls, int brokerId, boolean isDryRun) {
            List<ApiError> results = isDryRun || change.acls().isEmpty() ? List.of() : change.send(calls, brokerId);
            List<AclBinding> made = IntStream.range(0, results.size())
                    .filter(at -> results.get(at).isSuccess())
                    .mapToObj(change.acls()::get)
                    .toList();
            return new Stored(
                    new AclChange(change.isAddition(), made).subjects(),
                    results.stream().filter(ApiError::isFailure).findFirst().orElse(ApiError.NONE));
        }

        @Override
        public boolean isSeen(Subjects stored, MetadataImage image) {
            return change.isSeenIn(stored, present.get());
        }

        @Override
        public Details result(long number, boolean isDryRun) {
            String made = "acls=" + change.acls().size() + (isDryRun ? " would be" : "")
                    + (change.isAddition() ? " added" : " removed");
            return subjects()
                    .result(
                            number,
                            isDryRun,
                            change.acls().isEmpty() ? "unchanged: these ACLs exist already" : made,
                            warnings);
        }
    }

    private Set<AclBinding> present() {
        return ActiveAcls.of(authorizations).matching(AclBindingFilter.ANY);
    }

    /** The broker connects to itself first, because only a listener knows which principal its login yields. */
    private List<AclReview.Login> connectedNodes(BrokerCalls calls) {
        calls.call(
                node.nodeId(),
                new DescribeClusterRequest.Builder(new DescribeClusterRequestData()),
                DescribeClusterResponse.class,
                BrokerCalls.READ_TIMEOUT_MS);
        return transports.stream()
                .flatMap(transport -> transport.connections().stream())
                .filter(row -> CLIENT_ID_OF_NODE.matcher(row.clientId()).matches())
                .flatMap(
                        row -> ServerConnectionId.fromString(row.id())
                                .flatMap(id -> AclReview.Login.of(row.principal(), id.remoteHost()))
                                .stream())
                .toList();
    }
}
