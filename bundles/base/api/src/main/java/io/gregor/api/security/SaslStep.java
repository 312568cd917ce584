package io.gregor.api.security;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/** What a {@link SaslMechanism} decides about one message of a client. Immutable; do not modify its arrays. */
public sealed interface SaslStep {

    /**
     * Ends the login with success.
     *
     * @param user the name of the principal, as in {@code User:alice}; not empty
     * @return the step, with an empty last message and without an expiry
     */
    static Accepted accept(String user) {
        return new Accepted(user, new byte[0], Optional.empty());
    }

    /**
     * Ends the login with SASL_AUTHENTICATION_FAILED. Java's clients do not try again.
     *
     * @param claimedUser who the client has claimed to be, for the audit trail; empty if unknown. Never a secret
     * @param reason for the node's log; the client does not get it. Never a secret
     * @return the step
     */
    static Refused refuse(String claimedUser, String reason) {
        return new Refused(claimedUser, reason);
    }

    /**
     * Sends a challenge to the client.
     *
     * @param message what the client gets
     * @param next checks the client's response
     * @return the step
     */
    static Challenge challenge(byte[] message, Next next) {
        return new Challenge(message, next);
    }

    /** The rest of a login. */
    @ConsumerType
    @FunctionalInterface
    interface Next {
        /**
         * Checks the response to a challenge, on the same terms as {@link SaslMechanism#login}. It is not called if the
         * client leaves.
         *
         * @param response what the client has sent
         * @return the next step
         * @throws Exception if the mechanism cannot decide
         */
        SaslStep check(byte[] response) throws Exception;
    }

    /**
     * A successful login.
     *
     * @param user the name of the principal; not empty
     * @param message the last message to the client, such as the server's proof; may be empty
     * @param expiry when the session ends unless the client has re-authenticated; {@code connections.max.reauth.ms}
     *     applies if it is earlier
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Accepted(String user, byte[] message, Optional<Instant> expiry) implements SaslStep {
        /** Throws an IllegalArgumentException for an empty user. */
        public Accepted {
            Objects.requireNonNull(message, "message");
            Objects.requireNonNull(expiry, "expiry");
            if (user.isEmpty()) {
                throw new IllegalArgumentException("user must not be empty");
            }
        }

        /**
         * Limits the session.
         *
         * @param end when the client's credential expires
         * @return the same step with that expiry
         */
        public Accepted until(Instant end) {
            return new Accepted(user, message, Optional.of(end));
        }
    }

    /**
     * A failed login.
     *
     * @param claimedUser who the client has claimed to be; empty if unknown
     * @param reason for the node's log
     */
    record Refused(String claimedUser, String reason) implements SaslStep {
        /** Throws a NullPointerException for a missing value. */
        public Refused {
            Objects.requireNonNull(claimedUser, "claimedUser");
            Objects.requireNonNull(reason, "reason");
        }
    }

    /**
     * A login that goes on.
     *
     * @param message what the client gets
     * @param next checks its response
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Challenge(byte[] message, Next next) implements SaslStep {
        /** Throws a NullPointerException for a missing value. */
        public Challenge {
            Objects.requireNonNull(message, "message");
            Objects.requireNonNull(next, "next");
        }
    }
}
