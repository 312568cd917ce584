package io.gregor.shared.security;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;

/**
 * Spells the host of an ACL as {@link InetAddress#getHostAddress} does. Authorizers compare that text, so an ACL for
 * {@code ::1} would match no client. Immutable. Any thread may call it; it makes no DNS lookup.
 */
public final class AclHosts {
    private static final Pattern IPV6 = Pattern.compile("\\[?(\\p{XDigit}*:[\\p{XDigit}:.]+)(%[\\w.-]+)?]?");

    private AclHosts() {}

    /** Returns an IPv6 address in full and without brackets, and any other text unchanged. */
    public static String canonical(String host) {
        Matcher literal = IPV6.matcher(host);
        if (!literal.matches()) {
            return host;
        }
        try {
            String zone = Objects.requireNonNullElse(literal.group(2), "");
            return InetAddress.getAllByName("[" + literal.group(1) + "]")[0].getHostAddress() + zone;
        } catch (UnknownHostException malformed) {
            return host;
        }
    }

    /** Returns the ACL as it is stored. */
    public static AclBinding canonical(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        return new AclBinding(
                acl.pattern(),
                new AccessControlEntry(
                        entry.principal(), canonical(entry.host()), entry.operation(), entry.permissionType()));
    }

    /** The filter, and its canonical form if that differs. Kafka and earlier releases stored hosts as they were typed. */
    public static List<AclBindingFilter> spellings(AclBindingFilter filter) {
        AccessControlEntryFilter entry = filter.entryFilter();
        if (entry.host() == null || canonical(entry.host()).equals(entry.host())) {
            return List.of(filter);
        }
        AccessControlEntryFilter stored = new AccessControlEntryFilter(
                entry.principal(), canonical(entry.host()), entry.operation(), entry.permissionType());
        return List.of(filter, new AclBindingFilter(filter.patternFilter(), stored));
    }
}
