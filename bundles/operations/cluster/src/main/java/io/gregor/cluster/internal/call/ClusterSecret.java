package io.gregor.cluster.internal.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.cluster.PeerException.Kind;
import io.gregor.shared.keys.GregorConfigs;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Proves and checks knowledge of {@code gregor.cluster.secret}. A proof is an HMAC of the whole call, including its
 * target and a nonce that the target has issued and accepts once. While the secret is being changed, the previous one counts too. Shared: any thread.
 */
public final class ClusterSecret {
    static final long NONCE_LIFETIME_MS = 120_000;
    static final int MAX_NONCES = 1_024;

    private static final String KEY = GregorConfigs.CLUSTER_SECRET_CONFIG;
    private static final String WAY_OUT =
            "put the same random value into the properties file of every node, and restart those that change";
    private static final String ALGORITHM = "HmacSHA256";

    private final int nodeId;
    /** The current secret comes first. Empty if there is none. */
    private final List<Password> secrets;

    private final Time time;

    /** When each unused nonce was issued. If there are too many, the oldest is forgotten. */
    @GuardedBy("this")
    private final Map<String, Long> issuedMs = new LinkedHashMap<>();

    /** Takes the secrets of the static configuration, each null if it is not set. A previous one alone does not count. */
    public ClusterSecret(int nodeId, @Nullable Password secret, @Nullable Password previous, Time time) {
        this.nodeId = nodeId;
        this.secrets = secret == null
                ? List.of()
                : Stream.of(secret, previous)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList();
        this.time = time;
    }

    public boolean isSet() {
        return !secrets.isEmpty();
    }

    /** Returns an HMAC of the text for each secret, the current one first. The text must begin with a word for its purpose. */
    public List<String> seals(String text) {
        return secrets.stream()
                .map(secret -> HexFormat.of().formatHex(mac(secret).doFinal(Utils.utf8(text))))
                .toList();
    }

    /** Returns the secrets, the current one first, or refuses the call that needs them. */
    List<Password> require() {
        if (secrets.isEmpty()) {
            throw refusal(KEY + " is not set: " + WAY_OUT);
        }
        return secrets;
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

    static Call prove(Call call, String nonce, Password secret) {
        Mac mac = mac(secret);
        mac.update(call.with(nonce, "").head());
        mac.update(call.payload());
        return call.with(nonce, HexFormat.of().formatHex(mac.doFinal()));
    }

    static Mac mac(Password secret) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(Utils.utf8(secret.value()), ALGORITHM));
            return mac;
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java lacks algorithm=" + ALGORITHM, missing);
        }
    }

    /** Uses up the call's nonce, and refuses the call unless its proof is right. Returns the secret that it has proved. */
    Password check(Call call) {
        require();
        if (call.proof().isEmpty()) {
            throw refusal("operation=" + call.operation() + " needs proof of " + KEY);
        }
        if (!takeNonce(call.nonce())) {
            throw refusal("the proof of " + KEY + " has expired or was used before: try again");
        }
        return secrets.stream()
                .filter(secret -> MessageDigest.isEqual(
                        Utils.utf8(prove(call, call.nonce(), secret).proof()), Utils.utf8(call.proof())))
                .findFirst()
                .orElseThrow(() -> refusal(KEY + " differs from that of node " + call.callerId() + ": " + WAY_OUT));
    }

    private synchronized boolean takeNonce(String nonce) {
        Long sinceMs = issuedMs.remove(nonce);
        return sinceMs != null && time.hiResClockMs() - sinceMs <= NONCE_LIFETIME_MS;
    }

    private PeerException refusal(String reason) {
        return new PeerException(Kind.REFUSED, nodeId, reason);
    }
}
