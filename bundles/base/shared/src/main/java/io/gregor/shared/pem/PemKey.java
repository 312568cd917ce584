package io.gregor.shared.pem;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;

/** Rewrites the private key of a PEM text as unencrypted PKCS#8, which Kafka reads. Immutable. */
final class PemKey {
    private static final String LABEL = "PRIVATE KEY";
    private static final String RSA = "2a864886f70d010101";
    private static final String EC = "2a8648ce3d0201";
    private static final String DSA = "2a8648ce380401";
    private static final Map<String, String> ALGORITHMS = Map.of(RSA, "RSA", EC, "EC", DSA, "DSA");

    private PemKey() {}

    /**
     * Reads a key in PKCS#8, PKCS#1 or SEC1.
     *
     * @param password ignored if the key is not encrypted
     * @throws UnrecoverableKeyException if the password is wrong
     */
    static String rewrite(String text, @Nullable Password password) throws PemException, UnrecoverableKeyException {
        PemBlock block = onlyKey(PemBlock.all(text));
        try {
            Der key = toPkcs8(block.shallow(KeyEncryption.open(block, password)));
            String algorithm = ALGORITHMS.get(key.field(1).field(0).hex());
            if (algorithm == null) {
                throw new PemException(
                        "a PEM key must be an RSA, EC or DSA key; put this one into a store of type PKCS12 with openssl pkcs12 -export");
            }
            PrivateKey parsed =
                    KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key.encoded()));
            return PemBlock.write(LABEL, parsed.getEncoded());
        } catch (UnrecoverableKeyException wrongPassword) {
            throw wrongPassword;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException unreadable) {
            throw new PemException(block + " is damaged or in a form that Java cannot read; write it again with"
                    + " openssl pkey, an EC key with -ec_param_enc named_curve");
        }
    }

    private static PemBlock onlyKey(List<PemBlock> blocks) throws PemException {
        List<PemBlock> keys =
                blocks.stream().filter(block -> block.label().endsWith(LABEL)).toList();
        if (keys.isEmpty()) {
            throw new PemException(
                    "it has no private key, only " + PemBlock.labels(blocks) + "; add the PRIVATE KEY block");
        }
        if (keys.size() > 1) {
            throw new PemException("it has " + keys.size() + " private keys; keep the one of the certificate");
        }
        return keys.get(0);
    }

    /** The second field tells the forms apart, whatever the label says (RFC 8017, RFC 5915, RFC 5208). */
    private static Der toPkcs8(Der key) {
        return switch (key.field(1).tag()) {
            case Der.INTEGER -> wrap(key, RSA, new Der(Der.NULL, new byte[0]));
            case Der.OCTET_STRING -> wrap(key, EC, key.field(2).field(0));
            default -> key;
        };
    }

    private static Der wrap(Der key, String algorithm, Der parameters) {
        return Der.sequence(
                new Der(Der.INTEGER, new byte[] {0}),
                Der.sequence(new Der(Der.OID, HexFormat.of().parseHex(algorithm)), parameters),
                new Der(Der.OCTET_STRING, key.encoded()));
    }
}
