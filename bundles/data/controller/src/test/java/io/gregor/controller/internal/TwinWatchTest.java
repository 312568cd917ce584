package io.gregor.controller.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.RegisterControllerRecord;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.image.loader.SnapshotManifest;
import org.junit.jupiter.api.Test;

class TwinWatchTest {
    private static final Uuid OWN = new Uuid(1, 1);
    private static final Uuid OTHER = new Uuid(2, 2);
    private static final Uuid THIRD = new Uuid(3, 3);

    private final List<String> errors = new ArrayList<>();
    private final List<String> fatal = new ArrayList<>();
    private final TwinWatch watch = new TwinWatch(1, OWN, errors::add, fatal::add);

    @Test
    void theLaterControllerEnds() {
        show(OTHER, OWN, OTHER, OWN, OTHER, OWN, OTHER);

        assertThat(fatal).singleElement().asString().contains("node.id=1", "CONTROLLER://b:9093", "is lost");
        assertThat(errors).isEmpty();
    }

    @Test
    void theEarlierControllerStaysAndSaysItOnce() {
        show(THIRD, OWN, OTHER, OWN, OTHER, OWN, OTHER);

        assertThat(errors).singleElement().asString().contains("another running controller");
        assertThat(fatal).isEmpty();
    }

    @Test
    void previousProcessesAndTheirLateRequestsAreNoTwins() {
        show(OTHER, OTHER, OWN, OTHER, OTHER, OWN, THIRD, OWN);

        assertThat(List.of(errors, fatal)).allMatch(List::isEmpty);
    }

    private void show(Uuid... incarnations) {
        for (Uuid incarnation : incarnations) {
            RegisterControllerRecord record =
                    new RegisterControllerRecord().setControllerId(1).setIncarnationId(incarnation);
            record.endPoints()
                    .add(new RegisterControllerRecord.ControllerEndpoint()
                            .setName("CONTROLLER")
                            .setHost("b")
                            .setPort(9093));
            MetadataDelta delta =
                    new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
            delta.replay(record);
            watch.onMetadataUpdate(
                    delta, delta.apply(MetadataProvenance.EMPTY), new SnapshotManifest(MetadataProvenance.EMPTY, 0));
        }
    }
}
