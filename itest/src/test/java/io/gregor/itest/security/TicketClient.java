package io.gregor.itest.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.itest.GregorProcess;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;

/** The client's side of the manual's mechanism TICKET, for Kafka's clients. Stateless. */
public final class TicketClient implements SaslClientFactory {
    static final String SECRET = "of-the-portal";

    static {
        Security.addProvider(new Provider("TicketClient", "1", "") {
            private static final long serialVersionUID = 1;

            {
                put("SaslClientFactory.TICKET", TicketClient.class.getName());
            }
        });
    }

    static String ticket(String user, String secret) throws GeneralSecurityException {
        String claim = user + ":"
                + Instant.now().plus(GregorProcess.READY_LIMIT.multipliedBy(20)).getEpochSecond();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
        return claim + ":" + HexFormat.of().formatHex(mac.doFinal(claim.getBytes(UTF_8)));
    }

    /** The settings of a client that has the ticket as its user name. */
    static Map<String, Object> settings(int port, String ticket) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "TICKET",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + ticket + "\";"));
    }

    /** The JDK's EXTERNAL client sends one message, which is the given name. */
    @Override
    public SaslClient createSaslClient(
            String[] mechanisms,
            String id,
            String protocol,
            String host,
            Map<String, ?> settings,
            CallbackHandler asked)
            throws SaslException {
        NameCallback name = new NameCallback("ticket");
        try {
            asked.handle(new Callback[] {name});
        } catch (IOException | UnsupportedCallbackException fault) {
            throw new SaslException("there is no ticket", fault);
        }
        return Sasl.createSaslClient(new String[] {"EXTERNAL"}, name.getName(), protocol, host, Map.of(), null);
    }

    @Override
    public String[] getMechanismNames(Map<String, ?> settings) {
        return new String[] {"TICKET"};
    }
}
