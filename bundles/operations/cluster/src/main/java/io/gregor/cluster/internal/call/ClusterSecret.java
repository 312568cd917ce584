package io.gregor.cluster.internal.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.PeerException.Kind;
import io.gregor.shared.keys.GregorConfigs;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Proves and checks knowledge of {@code gregor.cluster.secret}. A proof is an HMAC of the whole call, including its
 * target and a nonce that the target has issued and accepts once. Shared: any thread.
 */
public final class ClusterSecret {
    static final long NONCE_LIFETIME_MS = 120_000;
    static final int MAX_NONCES = 1_024;

    private static final String KEY = GregorConfigs.CLUSTER_SECRET_CONFIG;
    private static final String WAY_OUT =
            "put the same random value into the properties file of every node, and restart those that change";
    private static final String ALGORITHM = "HmacSHA256";

    private final int nodeId;
    private final @Nullable Password secret;
    private final Time time;

    /** When each unused nonce was issued. If there are too many, the oldest is forgotten. */
    @GuardedBy("this")
    private final Map<String, Long> issuedMs = new LinkedHashMap<>();

    /** Takes the secret of the static configuration; null if there is none. */
    public ClusterSecret(int nodeId, @Nullable Password secret, Time time) {
        this.nodeId = nodeId;
        this.secret = secret;
        this.time = time;
    }

    /** Returns the secret, or refuses the call that needs it. */
    Password require() {
        if (secret == null) {
            throw refusal(KEY + " is not set: " + WAY_OUT);
        }
        return secret;
    }

    synchronized String issueNonce() {
        require();
        if (issuedMs.size() == MAX_NONCES) {
            issuedMs.remove(issuedMs.keySet().iterator().next());
        }
        String nonce = Uuid.randomUuid().toString();
        issuedMs.put(nonce, time.hiResClockMs());
        return nonce;
    }

    Call prove(Call call, String nonce) {
        Mac mac;
        try {
            mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(Utils.utf8(require().value()), ALGORITHM));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java lacks algorithm=" + ALGORITHM, missing);
        }
        mac.update(call.with(nonce, "").head());
        mac.update(call.payload());
        return call.with(nonce, HexFormat.of().formatHex(mac.doFinal()));
    }

    /** Uses up the call's nonce, and refuses the call unless its proof is right. */
    void check(Call call) {
        require();
        if (call.proof().isEmpty()) {
            throw refusal("operation=" + call.operation() + " needs proof of " + KEY);
        }
        if (!takeNonce(call.nonce())) {
            throw refusal("the proof of " + KEY + " has expired or was used before: try again");
        }
        if (!MessageDigest.isEqual(Utils.utf8(prove(call, call.nonce()).proof()), Utils.utf8(call.proof()))) {
            throw refusal(KEY + " differs from that of node " + call.callerId() + ": " + WAY_OUT);
        }
    }

    private synchronized boolean takeNonce(String nonce) {
        Long sinceMs = issuedMs.remove(nonce);
        return sinceMs != null && time.hiResClockMs() - sinceMs <= NONCE_LIFETIME_MS;
    }

    private PeerException refusal(String reason) {
        return new PeerException(Kind.REFUSED, nodeId, reason);
    }
}
