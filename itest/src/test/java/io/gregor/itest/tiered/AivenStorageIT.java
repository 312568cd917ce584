package io.gregor.itest.tiered;

import static io.gregor.itest.tiered.TieredClients.RECORDS;
import static io.gregor.itest.tiered.TieredClients.TIERED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import io.gregor.itest.plugins.PublishedPlugins;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Aiven's tiered storage, as published, with its back end for a file system, its own zstd and an old kafka-clients. */
@LongRun(property = PublishedPlugins.DIRECTORY, inGroup = "")
class AivenStorageIT {
    private static final String PLUGIN = "aiven-tiered-storage";
    private static final String AIVEN = "io.aiven.kafka.tieredstorage.";

    @TempDir
    Path home;

    @Test
    void itStoresAndReadsAlsoAfterItsFolderWasReplaced() throws Exception {
        Path first = PublishedPlugins.deploy(home, PLUGIN, 1);
        try (GregorProcess node = start();
                TieredClients clients = new TieredClients(home, Map.of("bootstrap.servers", node.bootstrap()))) {
            clients.create("tiered", TIERED);
            clients.produce("tiered");
            clients.awaitLocalStart("tiered", 1_500);

            PublishedPlugins.deployLive(node, PLUGIN, 2);
            Utils.delete(first.toFile());
            await().atMost(PublishedPlugins.LIMIT)
                    .until(() -> !node.shell("plugin:list").output().contains(PLUGIN + "-1"));

            assertThat(clients.consumed("tiered"))
                    .as("the first version loads its classes for reading only now")
                    .isEqualTo(RECORDS);
            assertThat(node.shell("plugin:show " + PLUGIN).output())
                    .contains("RemoteStorageManager (not replaced live: a new version needs a restart)");
            assertThat(node.logText()).contains("the previous version of a class serves until a restart");
        }
    }

    private GregorProcess start() throws Exception {
        return GregorProcess.start(
                home,
                "remote.log.storage.system.enable=true",
                "remote.log.storage.manager.class.name=" + AIVEN + "RemoteStorageManager",
                "rsm.config.storage.backend.class=" + AIVEN + "storage.filesystem.FileSystemStorage",
                "rsm.config.storage.root=" + Files.createDirectories(home.resolve("remote")),
                "rsm.config.chunk.size=262144",
                "rsm.config.compression.enabled=true",
                "remote.log.metadata.manager.listener.name=PLAINTEXT",
                "rlmm.config.remote.log.metadata.topic.replication.factor=1",
                "rlmm.config.remote.log.metadata.topic.min.isr=1",
                "rlmm.config.remote.log.metadata.topic.num.partitions=1",
                "remote.log.manager.task.interval.ms=300",
                "log.retention.check.interval.ms=300",
                "log.initial.task.delay.ms=300");
    }
}
