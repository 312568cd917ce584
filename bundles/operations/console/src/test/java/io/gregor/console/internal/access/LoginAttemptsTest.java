package io.gregor.console.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LoginAttemptsTest {
    private final AtomicLong clockNs = new AtomicLong();
    private final LoginAttempts attempts = new LoginAttempts(clockNs::get);

    @Test
    void aNameIsLockedForOneAddressAndOneMinute() throws UnknownHostException {
        for (int i = 0; i < LoginAttempts.MOST_PER_NAME; i++) {
            assertThat(attempts.begin(address(1), "alice")).isTrue();
        }

        assertThat(attempts.begin(address(1), "alice")).isFalse();
        assertThat(attempts.begin(address(2), "alice")).isTrue();
        clockNs.set(LoginAttempts.WINDOW.toNanos());
        assertThat(attempts.begin(address(1), "alice")).isTrue();
    }

    @Test
    void aLoginOfItsOwnGivesAnAddressNoFurtherGuesses() throws UnknownHostException {
        for (int i = 0; i < LoginAttempts.MOST_PER_ADDRESS; i++) {
            assertThat(attempts.begin(address(1), "mallory")).isTrue();
            attempts.succeeded(address(1), "mallory");
            attempts.begin(address(1), "user" + i);
        }

        assertThat(attempts.begin(address(1), "alice")).isFalse();
    }

    @Test
    void manyAddressesShareOneLimit() throws UnknownHostException {
        for (int i = 0; i < LoginAttempts.MOST; i++) {
            attempts.begin(address(i), "alice");
        }

        assertThat(attempts.begin(address(250), "alice")).isFalse();
    }

    private static InetAddress address(int number) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) number});
    }
}
