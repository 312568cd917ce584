package io.gregor.shell.workbench.securing;

import io.gregor.internal.outcome.UsedRights;
import io.gregor.shared.metadata.GregorNodes;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.brokers.BrokerCalls;
import io.gregor.shell.internal.brokers.Brokers;
import io.gregor.shell.internal.change.ClusterEditor;
import io.gregor.shell.internal.change.Subjects;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.output.Details;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.requests.AlterUserScramCredentialsRequest;
import org.apache.kafka.common.requests.AlterUserScramCredentialsResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.ScramCredentialData;

/**
 * Stores and deletes SCRAM credentials, and records that in the journal. Only the salted password leaves this class. Shared: any thread.
 *
 * @param nodes returns the principals of the nodes
 */
record ScramUsers(Brokers brokers, ClusterEditor editor, Supplier<Set<String>> nodes, int nodeId) {

    private static final List<ScramMechanism> MECHANISMS =
            List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);

    /** The default of Kafka's tools. Each client computes this many rounds at each login. */
    private static final int ITERATIONS = 4_096;

    /** Returns the mechanisms of each user. */
    static SortedMap<String, List<String>> in(MetadataImage image) {
        SortedMap<String, List<String>> users = new TreeMap<>();
        for (ScramMechanism mechanism : MECHANISMS) {
            credentials(image, mechanism)
                    .keySet()
                    .forEach(user ->
                            users.computeIfAbsent(user, _ -> new ArrayList<>()).add(mechanism.mechanismName()));
        }
        return users;
    }

    private static Map<String, ScramCredentialData> credentials(MetadataImage image, ScramMechanism mechanism) {
        return image.scram().mechanisms().getOrDefault(mechanism, Map.of());
    }

    Details add(Caller caller, String user, String password, boolean isDryRun) {
        List<String> before = mechanismsOf(caller, user);
        // Kafka's SCRAM takes only ASCII in a name, and an ACL takes * for everyone.
        if (user.isBlank() || user.startsWith("User:") || user.equals("*") || !user.matches("\\p{Print}+")) {
            throw new IllegalArgumentException(
                    "user=" + Printable.of(user) + " must be a name in printable ASCII without User:, such as alice");
        }
        List<String> losses = before.isEmpty()
                ? List.of()
                : List.of("user=" + user
                        + " exists, and its clients cannot log in again until they have the new password");
        if (!isDryRun) {
            caller.consent().require(losses);
            for (ScramMechanism mechanism : MECHANISMS) {
                ScramCredentialUpsertion credential = credential(user, mechanism, password);
                send(new AlterUserScramCredentialsRequestData().setUpsertions(List.of(credential)));
                brokers.await(image -> Optional.ofNullable(
                                credentials(image, mechanism).get(user))
                        .filter(stored -> Arrays.equals(stored.salt(), credential.salt()))
                        .isPresent());
            }
            note(
                    caller,
                    user,
                    before,
                    MECHANISMS.stream().map(ScramMechanism::mechanismName).toList());
        }
        return result(user, before.isEmpty() ? "added" : "given a new password", isDryRun)
                .withLosses(losses);
    }

    Details remove(Caller caller, String user, boolean isDryRun) {
        List<String> before = mechanismsOf(caller, user);
        if (before.isEmpty()) {
            throw new IllegalArgumentException(
                    "user=" + Printable.of(user) + " does not exist; user:list shows the users");
        }
        // Gregor's controller refuses such a deletion too, but the active controller may be Kafka's.
        GregorNodes.againstScramDeletion(brokers.image().cluster()).ifPresent(reason -> {
            throw EnforcementSwitch.refusal(reason);
        });
        if (nodes.get().contains("User:" + user)) {
            throw EnforcementSwitch.refusal(
                    "a node logs in as user=" + Printable.of(user) + "; give the nodes another login first");
        }
        List<String> losses = List.of(Printable.of(
                UsedRights.CUT_OFF + "the clients of user=" + user + ", and no undo brings the password back"));
        if (!isDryRun) {
            for (String name : before) {
                send(new AlterUserScramCredentialsRequestData()
                        .setDeletions(List.of(new ScramCredentialDeletion()
                                .setName(user)
                                .setMechanism(
                                        ScramMechanism.fromMechanismName(name).type()))));
            }
            brokers.await(image -> MECHANISMS.stream()
                    .noneMatch(mechanism -> credentials(image, mechanism).containsKey(user)));
            note(caller, user, before, List.of());
        }
        return result(user, "removed", isDryRun).withLosses(losses);
    }

    private List<String> mechanismsOf(Caller caller, String user) {
        caller.require(AclOperation.ALTER, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
        return in(brokers.image()).getOrDefault(user, List.of());
    }

    private static ScramCredentialUpsertion credential(String user, ScramMechanism mechanism, String password) {
        try {
            ScramFormatter formatter =
                    new ScramFormatter(org.apache.kafka.common.security.scram.internals.ScramMechanism.forMechanismName(
                            mechanism.mechanismName()));
            byte[] salt = formatter.secureRandomBytes();
            return new ScramCredentialUpsertion()
                    .setName(user)
                    .setMechanism(mechanism.type())
                    .setIterations(ITERATIONS)
                    .setSalt(salt)
                    .setSaltedPassword(formatter.saltedPassword(password, salt, ITERATIONS));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java lacks mechanism=" + mechanism.mechanismName(), missing);
        }
    }

    /** The controller refuses a request that names one user twice, so each mechanism has a request of its own. */
    private void send(AlterUserScramCredentialsRequestData request) {
        brokers.with(calls -> calls.change(
                        nodeId,
                        new AlterUserScramCredentialsRequest.Builder(request),
                        AlterUserScramCredentialsResponse.class,
                        "user:list"))
                .data()
                .results()
                .forEach(result -> BrokerCalls.require(
                        result.errorCode(), result.errorMessage(), "refused; user:list shows what the user has now"));
    }

    private void note(Caller caller, String user, List<String> before, List<String> after) {
        editor.note(caller, new Subjects(side(user, before), side(user, after)));
    }

    private static Map<String, String> side(String user, List<String> mechanisms) {
        return mechanisms.isEmpty()
                ? Map.of()
                : Map.of(Subjects.path(List.of("scram", user)), String.join(",", mechanisms));
    }

    private static Details result(String user, String done, boolean isDryRun) {
        return Details.message("user=" + user + (isDryRun ? " would be " : " is ") + done)
                .with("user", user)
                .with("dryRun", isDryRun);
    }
}
