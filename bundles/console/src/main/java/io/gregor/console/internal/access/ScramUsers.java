package io.gregor.console.internal.access;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Optional;
import org.apache.kafka.common.security.authenticator.CredentialCache;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;

/** Checks passwords against the SCRAM credentials in the cluster's metadata. Shared: any thread. */
public final class ScramUsers {
    private final CredentialCache credentials;

    /** Reads a cache that the metadata keeps up to date. */
    public ScramUsers(CredentialCache credentials) {
        this.credentials = credentials;
    }

    /** Returns the user if the password is that of one of the mechanisms. An unknown name takes as long as a known. */
    public Optional<User> check(String name, String password) {
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            CredentialCache.Cache<ScramCredential> cache =
                    credentials.cache(mechanism.mechanismName(), ScramCredential.class);
            ScramCredential known = cache.get(name);
            byte[] given = known == null
                    ? storedKey(mechanism, password, new byte[1], mechanism.minIterations())
                    : storedKey(mechanism, password, known.salt(), known.iterations());
            if (isKeyOf(known, given)) {
                return Optional.of(new User(name, false, () -> isKeyOf(cache.get(name), given)));
            }
        }
        return Optional.empty();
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
