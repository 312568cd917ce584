package io.gregor.console.internal.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.console.internal.access.LoginAttempts;
import io.gregor.console.internal.access.Rights;
import io.gregor.console.internal.access.User;
import io.gregor.console.internal.access.Users;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.shell.CommandSpec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;

/**
 * Begins, finds and ends sessions. The key travels in the header {@code Authorization} and never in a cookie: a browser
 * sends cookies to every port of a host, and also on behalf of foreign pages. Shared: any thread.
 */
final class Logins {
    private static final int MAX_CREDENTIAL_LENGTH = 1024;

    private final LoginAttempts attempts = new LoginAttempts(System::nanoTime);
    private final Users users;
    private final Supplier<NodeConfig> config;
    private final Supplier<Guards> guards;
    private final CommandCalls commands;
    private final Audit audit;

    Logins(Backend backend, Supplier<Guards> guards, CommandCalls commands, Audit audit) {
        this.audit = audit;
        this.commands = commands;
        this.users = backend.users();
        this.config = backend.config();
        this.guards = guards;
    }

    /** Exchanges a token, or a name and a password, for the key of a session. */
    Object begin(Call call) throws IOException {
        guards.get().checkTakesSecrets(call.isPrivate());
        JsonNode body = call.body();
        User user = body.has("token") ? byToken(call, text(body, "token")) : byPassword(call, body);
        audit.login(call, user.who(), body.has("token") ? Audit.TOKEN : Audit.PASSWORD);
        return describe(users.rights(user, call.address()))
                .put("key", users.sessions().open(user));
    }

    Object show(Call call) {
        return describe(rights(call));
    }

    Object end(Call call) {
        rights(call);
        users.sessions().close(call.sessionKey());
        return Map.of();
    }

    /** Returns the rights of the call's user, and refuses a call without one. */
    Rights rights(Call call) {
        guards.get().checkTakesSecrets(call.isPrivate());
        Optional<User> user = users.sessions().find(call.sessionKey());
        if (user.isEmpty()) {
            call.setHeader("WWW-Authenticate", "Bearer");
            throw new Refusal(Refusal.NOT_LOGGED_IN, "no session, or it has ended: log in");
        }
        return users.rights(user.get(), call.address());
    }

    private User byToken(Call call, String token) {
        return users.sessions()
                .redeem(token)
                .orElseThrow(() -> audit.refusedLogin(
                        call,
                        "",
                        Audit.TOKEN,
                        new Refusal(
                                Refusal.NOT_LOGGED_IN,
                                "this token is used up or too old: gregor console prints a new one")));
    }

    private User byPassword(Call call, JsonNode body) {
        String name = text(body, "user");
        String password = text(body, "password");
        if (!users.takesPasswords()) {
            throw new Refusal(
                    Refusal.FORBIDDEN,
                    "this node takes no passwords while it starts, has a principal.builder.class, or has no listener"
                            + " that takes a password alone: use gregor console");
        }
        if (!attempts.begin(call.address(), name)) {
            call.setHeader("Retry-After", String.valueOf(LoginAttempts.WINDOW.toSeconds()));
            throw audit.refusedLogin(
                    call,
                    "User:" + name,
                    Audit.PASSWORD,
                    new Refusal(Refusal.TOO_MANY, "too many wrong passwords: try again in a minute"));
        }
        Optional<User> user = users.check(name, password);
        if (user.isEmpty()) {
            Audit.write(call, "User:" + name, "login", List.of(), Errors.SASL_AUTHENTICATION_FAILED);
            throw audit.refusedLogin(
                    call,
                    "User:" + name,
                    Audit.PASSWORD,
                    new Refusal(Refusal.NOT_LOGGED_IN, "wrong user name or password"));
        }
        attempts.succeeded(call.address(), name);
        return user.get();
    }

    private static String text(JsonNode body, String field) {
        String text = body.path(field).textValue();
        if (text == null || text.isEmpty() || text.length() > MAX_CREDENTIAL_LENGTH) {
            throw new Refusal(
                    Refusal.MALFORMED, field + " must be a text of 1 to " + MAX_CREDENTIAL_LENGTH + " characters");
        }
        return text;
    }

    private ObjectNode describe(Rights rights) {

        ObjectNode session = Call.JSON.createObjectNode();
        session.put("user", rights.user().who()).put("nodeId", config.get().nodeId());
        config.get().roles().stream().sorted().map(Role::property).forEach(session.putArray("roles")::add);
        List<CommandSpec> offered = commands.offeredTo(rights);
        offered.stream().map(CommandSpec::name).forEach(session.putArray("commands")::add);
        return session.putPOJO("panels", PluginPanel.of(offered));
    }
}
