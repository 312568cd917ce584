package org.apache.kafka.image;

import static org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_256;
import static org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_512;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.metadata.RemoveUserScramCredentialRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScramDeltaTest {
    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void keepsTheUserWhoReplacesTheLastOne(String deleted, String created) {
        ScramDelta delta = new ScramDelta(imageOf(deleted));
        delta.replay(deletion(deleted));
        delta.replay(user(created, SCRAM_SHA_256));

        assertThat(delta.apply()).isEqualTo(imageOf(created));
    }

    @Test
    void dropsAMechanismWithoutUsersAndLeavesThePreviousImage() {
        ScramImage before = imageOf("a");
        ScramDelta delta = new ScramDelta(before);
        delta.replay(deletion("a"));
        delta.replay(user("a", SCRAM_SHA_512));

        assertThat(delta.apply().mechanisms()).containsOnlyKeys(SCRAM_SHA_512);
        assertThat(before).isEqualTo(imageOf("a"));
    }

    @Test
    void aSnapshotDeletesTheUsersThatItLacks() {
        ScramDelta delta = new ScramDelta(imageOf("a", "b"));
        delta.replay(user("b", SCRAM_SHA_256));

        delta.finishSnapshot();

        assertThat(delta.changes().get(SCRAM_SHA_256)).containsEntry("a", Optional.empty());
        assertThat(delta.apply()).isEqualTo(imageOf("b"));
    }

    private static ScramImage imageOf(String... names) {
        ScramDelta delta = new ScramDelta(ScramImage.EMPTY);
        for (String name : names) {
            delta.replay(user(name, SCRAM_SHA_256));
        }
        ScramImage image = delta.apply();
        assertThat(image.mechanisms().get(SCRAM_SHA_256)).containsOnlyKeys(names);
        return image;
    }

    private static UserScramCredentialRecord user(String name, ScramMechanism mechanism) {
        return new UserScramCredentialRecord().setName(name).setMechanism(mechanism.type());
    }

    private static RemoveUserScramCredentialRecord deletion(String name) {
        return new RemoveUserScramCredentialRecord().setName(name).setMechanism(SCRAM_SHA_256.type());
    }
}
