package io.gregor.cluster.internal.call;

import io.gregor.internal.cluster.Peers;
import io.gregor.shared.keys.GregorConfigs;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.Utils;

/**
 * Encrypts the payload and the result of one call with AES-GCM. The key comes from the cluster secret and the target's nonce.
 * The result is bound to the random beginning of the request, so it cannot be that of an earlier call. Immutable.
 */
final class SealedCall {
    private static final int IV_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SecretKeySpec key;

    SealedCall(Password secret, String nonce) {
        key = new SecretKeySpec(ClusterSecret.mac(secret).doFinal(Utils.utf8("sealed call " + nonce)), "AES");
    }

    static boolean isNeeded(Call call) {
        return call.operation().endsWith(Peers.SEALED);
    }

    Call seal(Call plain) {
        return plain.withPayload(encrypt(Utils.toArray(plain.payload()), new byte[0]));
    }

    Call open(Call sealed) {
        return sealed.withPayload(decrypt(Utils.toArray(sealed.payload()), new byte[0]));
    }

    byte[] sealResult(Call sealed, byte[] result) {
        return encrypt(result, ivOf(sealed));
    }

    byte[] openResult(Call sealed, byte[] result) {
        return decrypt(result, ivOf(sealed));
    }

    private static byte[] ivOf(Call sealed) {
        return Utils.toArray(sealed.payload(), IV_BYTES);
    }

    private byte[] encrypt(byte[] plain, byte[] boundTo) {
        byte[] iv = new byte[IV_BYTES];
        RANDOM.nextBytes(iv);
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, iv, boundTo);
            byte[] sealed = Arrays.copyOf(iv, IV_BYTES + cipher.getOutputSize(plain.length));
            cipher.doFinal(plain, 0, plain.length, sealed, IV_BYTES);
            return sealed;
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java lacks algorithm=AES/GCM", missing);
        }
    }

    private byte[] decrypt(byte[] sealed, byte[] boundTo) {
        try {
            if (sealed.length < IV_BYTES + TAG_BITS / Byte.SIZE) {
                throw new AEADBadTagException("it is cut short");
            }
            return cipher(Cipher.DECRYPT_MODE, sealed, boundTo).doFinal(sealed, IV_BYTES, sealed.length - IV_BYTES);
        } catch (GeneralSecurityException forged) {
            throw new IllegalArgumentException(
                    "its message lacks the proof of " + GregorConfigs.CLUSTER_SECRET_CONFIG
                            + ": check advertised.listeners",
                    forged);
        }
    }

    private Cipher cipher(int mode, byte[] iv, byte[] boundTo) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, iv, 0, IV_BYTES));
        cipher.updateAAD(boundTo);
        return cipher;
    }
}
