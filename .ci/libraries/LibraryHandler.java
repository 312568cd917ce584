package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.jsonwebtoken.Jwts;
import javax.crypto.SecretKey;
import org.apache.avro.Schema;
import org.osgi.service.component.annotations.Component;
import org.slf4j.LoggerFactory;

/** Responds with the name of an Avro schema, after a round trip through a signed token. */
@Component
@ServesApi(api_key = 10_101)
public final class LibraryHandler implements RequestHandler {
    private final SecretKey key = Jwts.SIG.HS256.key().build();

    @Override
    public void handle(Request request) {
        Schema schema = new Schema.Parser().parse(UTF_8.decode(request.bodyBytes()).toString());
        LoggerFactory.getLogger(LibraryHandler.class).info("parsed: schema={}", schema);
        String token = Jwts.builder().subject(schema.getName()).signWith(key).compact();
        String name = Jwts.parser().verifyWith(key).build().parseSignedClaims(token).getPayload().getSubject();
        request.respondBytes(UTF_8.encode(name));
    }
}
