package io.gregor.security.tls.internal;

import io.gregor.internal.login.Chain;
import io.gregor.internal.login.LockOut;
import io.gregor.shared.tls.HostNames;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Judges whether a client that has accepted one certificate of a listener would accept the present ones. Shared: any thread. */
final class ServerTrust {
    private static final String AUTHORITY_KEY_ID = "2.5.29.35";

    /** Clients choose the names. */
    private static final int MAX_NAMES = 1_000;

    /** An authority's name, and what tells its key from that of another with the same name; that is empty if nothing does. */
    private record Authority(String name, String key) {
        static Authority of(X509Certificate certificate, boolean isFirst) {
            boolean isPinned =
                    isFirst && certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
            byte[] key = isPinned
                    ? certificate.getPublicKey().getEncoded()
                    : certificate.getExtensionValue(AUTHORITY_KEY_ID);
            return new Authority(
                    certificate.getIssuerX500Principal().getName(), key == null ? "" : keyId(key, isPinned));
        }

        /** The extension has the key's id in its first field, behind two headers. Only some certificates have further fields. */
        private static String keyId(byte[] value, boolean isWhole) {
            if (isWhole) {
                return HexFormat.of().formatHex(value);
            }
            int start = skipHeader(value, skipHeader(value, 0));
            boolean hasId = start + 1 < value.length && value[start] == (byte) 0x80 && value[start + 1] > 0;
            return hasId
                    ? HexFormat.of().formatHex(value, start + 2, Math.min(value.length, start + 2 + value[start + 1]))
                    : "";
        }

        private static int skipHeader(byte[] der, int start) {
            return start + 1 >= der.length ? der.length : start + 2 + (der[start + 1] < 0 ? der[start + 1] & 0x7f : 0);
        }

        boolean isSame(Authority other) {
            return name.equals(other.name) && (key.isEmpty() || other.key.isEmpty() || key.equals(other.key));
        }
    }

    private final List<List<X509Certificate>> own;

    /** By the chain that clients have accepted, and the name in their greeting. */
    private final Map<Chain, Map<String, Optional<LockOut>>> findings =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** {@code own} has each chain of the key store; none if the keys come from elsewhere. */
    ServerTrust(List<List<X509Certificate>> own) {
        this.own = own;
    }

    /** The name is the one in the client's greeting, and empty if that had none. */
    Optional<LockOut> judge(Chain accepted, String serverName, long nowMs) {
        if (own.isEmpty()) {
            return Optional.empty();
        }
        if (own.stream()
                .allMatch(chain -> chain.get(0).getNotAfter().toInstant().toEpochMilli() < nowMs)) {
            return LockOut.certain("the listener's certificate has expired");
        }
        Map<String, Optional<LockOut>> byName = findings.computeIfAbsent(accepted, first -> new ConcurrentHashMap<>());
        if (byName.size() > MAX_NAMES) {
            byName.clear();
        }
        return byName.computeIfAbsent(serverName, first -> compare(accepted, serverName));
    }

    private Optional<LockOut> compare(Chain accepted, String serverName) {
        try {
            List<X509Certificate> before = accepted.certificates();
            return LockOut.worst(List.of(ofName(before.get(0), serverName), ofAuthority(before)));
        } catch (CertificateException unreadable) {
            return Optional.empty();
        }
    }

    /** A client whose name the earlier certificate did not have either does not verify names. */
    private Optional<LockOut> ofName(X509Certificate before, String serverName) throws CertificateException {
        List<String> candidates = serverName.isEmpty()
                ? HostNames.unannounced(before)
                : Stream.of(serverName)
                        .filter(name -> HostNames.fit(before, name))
                        .toList();
        List<String> lost = candidates.stream()
                .filter(name -> own.stream().noneMatch(chain -> HostNames.fit(chain.get(0), name)))
                .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(new LockOut(
                        "the listener's certificate lacks the name " + String.join(" and ", lost),
                        lost.equals(candidates)));
    }

    /** A client trusts one of the authorities in the chain that it has accepted. A node cannot know which, or whether others too. */
    private Optional<LockOut> ofAuthority(List<X509Certificate> before) {
        List<Authority> earlier = authorities(before);
        boolean isKept = own.stream()
                .flatMap(chain -> authorities(chain).stream())
                .anyMatch(now -> earlier.stream().anyMatch(now::isSame));
        List<Authority> present = authorities(own.get(0));
        return isKept
                ? Optional.empty()
                : LockOut.possible("the listener's certificate is from another authority, "
                        + present.get(present.size() - 1).name());
    }

    private static List<Authority> authorities(List<X509Certificate> chain) {
        return IntStream.range(0, chain.size())
                .mapToObj(place -> Authority.of(chain.get(place), place == 0))
                .toList();
    }
}
