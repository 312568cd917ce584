package io.gregor.console.internal.access;

import io.gregor.internal.node.NodeConfig;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.security.authenticator.CredentialCache;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;

/**
 * Checks passwords against the SCRAM credentials in the cluster's metadata, for the mechanisms with which a listener of
 * this node takes a password alone. Shared: any thread.
 */
public final class ScramUsers {
    private final Supplier<Optional<CredentialCache>> credentials;
    private final Supplier<NodeConfig> config;

    /** Reads the settings in effect, and a cache that the metadata keeps up to date. */
    public ScramUsers(Supplier<Optional<CredentialCache>> credentials, Supplier<NodeConfig> config) {
        this.credentials = credentials;
        this.config = config;
    }

    /**
     * Returns the user if the password is that of one of the mechanisms. An unknown name takes as long as a known. The
     * user is current while the cache has the same object, so a credential that is deleted and stored again is another.
     */
    public Optional<User> check(String name, String password) {
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            ScramCredential known = inForce(mechanism, name);
            byte[] given = known == null
                    ? storedKey(mechanism, password, new byte[1], mechanism.minIterations())
                    : storedKey(mechanism, password, known.salt(), known.iterations());
            if (isKeyOf(known, given)) {
                return Optional.of(new User(name, false, () -> inForce(mechanism, name) == known));
            }
        }
        return Optional.empty();
    }

    private @Nullable ScramCredential inForce(ScramMechanism mechanism, String name) {
        NodeConfig now = config.get();
        boolean isOffered = now.roles().stream()
                .anyMatch(role -> !PasswordListeners.of(now, role, mechanism.mechanismName())
                        .isEmpty());
        return credentials
                .get()
                .filter(cache -> isOffered)
                .map(cache -> cache.cache(mechanism.mechanismName(), ScramCredential.class))
                .map(users -> users.get(name))
                .orElse(null);
    }

    private static boolean isKeyOf(@Nullable ScramCredential credential, byte[] storedKey) {
        return credential != null && MessageDigest.isEqual(credential.storedKey(), storedKey);
    }

    private static byte[] storedKey(ScramMechanism mechanism, String password, byte[] salt, int iterations) {
        try {
            ScramFormatter formatter = new ScramFormatter(mechanism);
            return formatter.storedKey(formatter.clientKey(formatter.saltedPassword(password, salt, iterations)));
        } catch (GeneralSecurityException unavailable) {
            throw new IllegalStateException("this Java cannot compute mechanism=" + mechanism, unavailable);
        }
    }
}
