package io.gregor.shared.rules;

import java.util.List;
import org.apache.kafka.common.requests.RequestContext;

/** Names of principals, clients or topics, each exact or with a {@code *} at its end. Immutable. */
public record Names(List<String> patterns) {
    public Names {
        patterns = List.copyOf(patterns);
        for (String pattern : patterns) {
            int star = pattern.indexOf('*');
            if (star >= 0 && star < pattern.length() - 1) {
                throw new IllegalArgumentException("name=" + pattern + " may have a * only at its end");
            }
        }
    }

    /** Refuses a name that no principal can have, since a rule for it would silently do nothing. */
    public static Names ofPrincipals(List<String> patterns) {
        for (String pattern : patterns) {
            if (!pattern.equals("*") && (pattern.indexOf(':') < 1 || pattern.startsWith("user:"))) {
                throw new IllegalArgumentException("principal=" + pattern + " must have its type, as in User:alice");
            }
        }
        return new Names(patterns);
    }

    /** A principal as ACLs name it; a subclass may print itself otherwise. */
    public static String principal(RequestContext client) {
        return client.principal.getPrincipalType() + ":" + client.principal.getName();
    }

    public boolean has(String name) {
        for (String pattern : patterns) {
            if (pattern.endsWith("*")
                    ? name.regionMatches(0, pattern, 0, pattern.length() - 1)
                    : pattern.equals(name)) {
                return true;
            }
        }
        return false;
    }

    /** Like {@link #has}, but no pattern means all names. */
    public boolean admit(String name) {
        return patterns.isEmpty() || has(name);
    }
}
