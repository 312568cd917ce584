package io.gregor.cluster.internal.call;

import io.gregor.internal.cluster.PeerException;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;

/** Tells why a call has failed, also if a future has wrapped the exception. Immutable. */
public final class CallFaults {
    private CallFaults() {}

    public static boolean isUnreachable(Throwable fault) {
        return Errors.maybeUnwrapException(fault) instanceof PeerException failed
                && failed.kind() == PeerException.Kind.UNREACHABLE;
    }

    public static boolean isRefused(Throwable fault) {
        return Errors.maybeUnwrapException(fault) instanceof PeerException failed
                && failed.kind() == PeerException.Kind.REFUSED;
    }

    public static String reason(Throwable fault) {
        Throwable cause = Errors.maybeUnwrapException(fault);
        return Objects.toString(cause.getMessage(), cause.toString());
    }

    /** The result of a rollout or an update that has failed before it changed a node. */
    public static String refusal(Throwable fault) {
        return "refused, nothing has changed: " + reason(fault)
                + (isUnreachable(fault) ? "; --skip leaves a node out" : "");
    }
}
