package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.NodeSettings;
import io.gregor.api.security.SaslMechanism;
import io.gregor.api.security.SaslStep;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Accepts the ticket {@code USER:EXPIRY:SIGNATURE}, which a portal has signed with a shared secret. Shared. */
@Component
public final class Tickets implements SaslMechanism {
    private volatile String secret = "";

    @Activate
    public Tickets(@Reference NodeSettings settings) {
        settings.own("tickets.", values -> () -> secret = values.getOrDefault("tickets.secret", ""));
    }

    @Override
    public String name() {
        return "TICKET";
    }

    @Override
    public SaslStep login(byte[] message, Client client) throws Exception {
        String[] parts = new String(message, UTF_8).split(":", -1);
        if (parts.length != 3) {
            return SaslStep.refuse("", "this is no ticket");
        }
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256")); // throws while there is no secret
        String signature = HexFormat.of().formatHex(mac.doFinal((parts[0] + ":" + parts[1]).getBytes(UTF_8)));
        if (!MessageDigest.isEqual(signature.getBytes(UTF_8), parts[2].getBytes(UTF_8))) {
            return SaslStep.refuse(parts[0], "the signature is wrong");
        }
        Instant expiry = Instant.ofEpochSecond(Long.parseLong(parts[1]));
        return expiry.isAfter(Instant.now())
                ? SaslStep.accept(parts[0]).until(expiry)
                : SaslStep.refuse(parts[0], "the ticket has expired");
    }
}
