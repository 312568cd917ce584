package io.gregor.relay.internal;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Lets a relay tell its target who the client is. Immutable.
 *
 * <pre>
 *  relay                                   target
 *    ──── MAGIC ──────────────────────────────▶
 *    ◀─── challenge: 16 random bytes ─────────
 *    ──── claim, and its HMACs ───────────────▶    the claim: the relay's id, the client's address and port
 *    ◀─── ACCEPTED or REFUSED ────────────────
 *    ◀─── the client's TLS, unchanged ────────▶
 * </pre>
 *
 * An HMAC covers the cluster, the listener, the target and the challenge too, so it serves no other connection. There is one for the
 * current secret and one for the previous, and either suffices, so the secret can be changed by single restarts.
 */
public final class RelayProof {
    static final int CHALLENGE_BYTES = 16;
    static final byte ACCEPTED = 1;
    static final byte REFUSED = 0;

    private static final int ADDRESS_BYTES = 16;
    private static final int CLAIM_BYTES = Integer.BYTES + 1 + ADDRESS_BYTES + Character.BYTES;
    private static final int MAC_BYTES = 32;
    private static final int MACS = 2;
    static final int BYTES = CLAIM_BYTES + MACS * MAC_BYTES;

    private static final String ALGORITHM = "HmacSHA256";

    private final SecureRandom random = new SecureRandom();
    private final String clusterId;
    private final int nodeId;
    private final List<Password> secrets;

    /** What a relay has proved. The client is null if the relay only tests the way. */
    record Claim(int relayId, @Nullable InetSocketAddress client) {}

    /** Takes the secrets of the static configuration, each null if it is not set. A previous one alone does not count. */
    public RelayProof(String clusterId, int nodeId, @Nullable Password secret, @Nullable Password previous) {
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.secrets = secret == null ? List.of() : List.of(secret, Objects.requireNonNullElse(previous, secret));
    }

    byte[] challenge() {
        byte[] challenge = new byte[CHALLENGE_BYTES];
        random.nextBytes(challenge);
        return challenge;
    }

    /** Returns the answer to a target's challenge. */
    ByteBuffer prove(RelayTarget target, byte[] challenge, @Nullable InetSocketAddress client) {
        byte[] address = client == null ? new byte[0] : client.getAddress().getAddress();
        ByteBuffer proof = ByteBuffer.allocate(BYTES)
                .putInt(nodeId)
                .put((byte) address.length)
                .put(Arrays.copyOf(address, ADDRESS_BYTES))
                .putChar((char) (client == null ? 0 : client.getPort()));
        secrets.forEach(secret -> proof.put(mac(secret, target, challenge, proof.array())));
        return proof.clear();
    }

    /** Returns the claim of an answer to this node's challenge, or empty if the proof is wrong. */
    Optional<Claim> check(String listener, byte[] challenge, byte[] proof) throws UnknownHostException {
        boolean isProved = false;
        for (Password secret : secrets) {
            byte[] expected = mac(secret, new RelayTarget(listener, nodeId), challenge, proof);
            for (int at = CLAIM_BYTES; at < BYTES; at += MAC_BYTES) {
                isProved |= MessageDigest.isEqual(expected, Arrays.copyOfRange(proof, at, at + MAC_BYTES));
            }
        }
        if (!isProved) {
            return Optional.empty();
        }
        ByteBuffer claim = ByteBuffer.wrap(proof);
        int relayId = claim.getInt();
        byte[] address = new byte[claim.get()];
        claim.get(address);
        int port = claim.getChar(CLAIM_BYTES - Character.BYTES);
        return Optional.of(new Claim(
                relayId, address.length == 0 ? null : new InetSocketAddress(InetAddress.getByAddress(address), port)));
    }

    private byte[] mac(Password secret, RelayTarget target, byte[] challenge, byte[] proof) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(Utils.utf8(secret.value()), ALGORITHM));
            mac.update(Utils.utf8("relay\n" + clusterId + "\n" + target.listener() + "\n" + target.brokerId() + "\n"));
            mac.update(challenge);
            mac.update(proof, 0, CLAIM_BYTES);
            return mac.doFinal();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java lacks algorithm=" + ALGORITHM, missing);
        }
    }
}
