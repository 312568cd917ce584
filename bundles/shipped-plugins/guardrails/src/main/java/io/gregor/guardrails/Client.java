package io.gregor.guardrails;

import io.gregor.api.cluster.Clients;
import io.gregor.rules.Names;
import io.gregor.rules.OwnClients;
import java.util.regex.Pattern;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.requests.RequestContext;

/**
 * Who is on a connection. Immutable.
 *
 * @param family the client id with a {@code #} for each word that has a digit, since a client that opens a new producer for each record also numbers them
 */
record Client(String principal, String id, String family, ClientInformation software, boolean isBroker) {
    private static final int MAX_ID_CHARS = 255;
    private static final Pattern NUMBERED = Pattern.compile(
            "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|(?<!\\p{Alnum})\\p{Alpha}*+\\d\\p{Alnum}*+");

    static Client of(RequestContext context, Clients clients) {
        String id = idOf(context);
        return new Client(
                Names.principal(context),
                id,
                NUMBERED.matcher(id).replaceAll("#"),
                context.clientInformation,
                OwnClients.include(context, clients));
    }

    private static String idOf(RequestContext context) {
        return context.clientId()
                .substring(0, Math.min(MAX_ID_CHARS, context.clientId().length()));
    }

    /** A connection tells its software with its first request, and may change its client id with any. */
    boolean sends(RequestContext context) {
        return software.equals(context.clientInformation) && id.equals(idOf(context));
    }

    /** The first three numbers of a version as one that grows with it; 0 if it has none. */
    static long rank(String version) {
        long rank = 0;
        int at = 0;
        for (int part = 0; part < 3; part++, at++) {
            int number = 0;
            for (; at < version.length() && Character.isDigit(version.charAt(at)); at++) {
                number = Math.min(9_999, 10 * number + Character.digit(version.charAt(at), 10));
            }
            at = version.startsWith(".", at) ? at : version.length();
            rank = 10_000 * rank + number;
        }
        return rank;
    }
}
