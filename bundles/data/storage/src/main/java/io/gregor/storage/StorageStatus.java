package io.gregor.storage;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.status.Condition;
import io.gregor.internal.status.StatusSource;
import io.gregor.internal.storage.Logs;
import io.gregor.storage.internal.MissingFolders;
import java.util.List;
import org.apache.kafka.common.utils.Time;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Adds the lines of {@link MissingFolders} to the status while the logs are loaded. Shared: any thread. */
@Component
public final class StorageStatus implements StatusSource {
    private final MissingFolders folders;
    private final int nodeId;

    /** Called by Declarative Services. */
    @Activate
    public StorageStatus(@Reference Logs logs, @Reference NodeConfig config) {
        this.nodeId = config.nodeId();
        this.folders = new MissingFolders(logs, Time.SYSTEM);
    }

    @Override
    public List<Condition> conditions() {
        return folders.conditions().stream()
                .map(one -> one.withNodes(List.of(nodeId)))
                .toList();
    }
}
