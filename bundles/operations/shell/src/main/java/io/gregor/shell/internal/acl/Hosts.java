package io.gregor.shell.internal.acl;

import io.gregor.shared.security.AclHosts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.security.authorizer.AclEntry;
import org.apache.kafka.server.authorizer.internals.CidrUtils;

/** Reads the addresses in ACLs and quotas, without a DNS lookup. Immutable. */
public final class Hosts {
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern LITERAL =
            Pattern.compile("(" + BYTE + "\\.){3}" + BYTE + "|(\\p{XDigit}{1,4}:){7}\\p{XDigit}{1,4}");

    private Hosts() {}

    /** Empty for any other text, such as a host's name. */
    public static Optional<InetAddress> address(String text) {
        String full = AclHosts.canonical(text).replaceFirst("(:\\p{XDigit}+)%.*", "$1");
        try {
            return LITERAL.matcher(full).matches() ? Optional.of(InetAddress.getAllByName(full)[0]) : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    /** An address that the host of an ACL matches, if there is any. */
    static Optional<InetAddress> within(String host) {
        return host.equals(AclEntry.WILDCARD_HOST)
                ? Optional.of(InetAddress.getLoopbackAddress())
                : address(host.split("/", 2)[0])
                        .filter(first -> !host.contains("/") || CidrUtils.isInRange(first.getHostAddress(), host));
    }
}
