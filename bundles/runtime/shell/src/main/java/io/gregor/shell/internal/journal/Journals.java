package io.gregor.shell.internal.journal;

import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.ClusterView;
import io.gregor.internal.cluster.ClusterView.Answer;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shell.internal.config.ChangeSubmitter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Reads the journal of this node, or those of all. Shared: any thread. */
@Component(service = Journals.class)
public final class Journals {
    private final ChangeSubmitter settings;
    private final ClusterNode self;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ClusterView cluster;

    /** Called by Declarative Services. */
    @Activate
    public Journals(@Reference ChangeSubmitter settings, @Reference NodeConfig node) {
        this.settings = settings;
        this.self = new ClusterNode(node.nodeId(), node.roles(), true, true, false);
    }

    public History local() {
        return History.of(List.of(
                new Answer<>(self, Optional.of(settings.live().settledJournal().join()), Optional.empty())));
    }

    /** Waits a few seconds for a node that does not answer. */
    public History all() {
        ClusterView view = cluster;
        return view == null || view.isAlone()
                ? local()
                : History.of(view.journals().join());
    }
}
