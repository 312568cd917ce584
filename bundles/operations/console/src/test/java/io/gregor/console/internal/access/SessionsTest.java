package io.gregor.console.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SessionsTest {
    private final AtomicLong clockNs = new AtomicLong();
    private final Sessions sessions = new Sessions(clockNs::get);

    @Test
    void aTokenIsNoSessionKeyAndWorksOnce() {
        String token = sessions.newToken();

        assertThat(sessions.find(token)).isEmpty();
        assertThat(sessions.redeem(token)).get().matches(User::isOwner);
        assertThat(sessions.redeem(token)).isEmpty();
    }

    @Test
    void tokensAndSessionsExpire() {
        String token = sessions.newToken();
        String key = sessions.open(user("alice"));

        clockNs.set(Sessions.TOKEN_LIFE.toNanos());
        assertThat(sessions.redeem(token)).isEmpty();
        assertThat(sessions.find(key)).isPresent();
        clockNs.set(Sessions.SESSION_LIFE.toNanos());
        assertThat(sessions.find(key)).isEmpty();
    }

    @Test
    void aUserWithManySessionsPushesOutOnlyTheirOwn() {
        String ofAlice = sessions.open(user("alice"));
        String ofBob = sessions.open(user("bob"));

        for (int i = 0; i < Sessions.MOST_PER_USER; i++) {
            sessions.open(user("bob"));
        }

        assertThat(sessions.find(ofAlice)).isPresent();
        assertThat(sessions.find(ofBob)).isEmpty();
    }

    @Test
    void aSessionThatWasRefusedDoesNotReturnWithItsPassword() {
        AtomicBoolean isInForce = new AtomicBoolean(false);
        String key = sessions.open(new User("bob", false, isInForce::get));
        assertThat(sessions.find(key)).isEmpty();

        isInForce.set(true);

        assertThat(sessions.find(key)).isEmpty();
    }

    @Test
    void anUnusedSessionEndsTooAndOthersStay() {
        AtomicBoolean isInForce = new AtomicBoolean(false);
        String ofBob = sessions.open(new User("bob", false, isInForce::get));
        String ofAlice = sessions.open(user("alice"));

        sessions.endOutdated();
        isInForce.set(true);

        assertThat(sessions.find(ofBob)).isEmpty();
        assertThat(sessions.find(ofAlice)).isPresent();
    }

    private static User user(String name) {
        return new User(name, false, () -> true);
    }
}
