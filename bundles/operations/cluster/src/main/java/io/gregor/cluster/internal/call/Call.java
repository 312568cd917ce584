package io.gregor.cluster.internal.call;

import io.gregor.internal.node.NodeIdentity;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * The body of a request: each text as a 16-bit length and UTF-8, and the payload to the end. Immutable.
 *
 * @param nonce from the target; empty without a proof
 * @param proof see {@link ClusterSecret}; may be empty
 */
record Call(
        String clusterId,
        int targetId,
        int callerId,
        String operation,
        String nonce,
        String proof,
        ByteBuffer payload) {
    /** The operation that returns a nonce. */
    static final String NONCE = "nonce";

    /** The operation that returns the principal of the caller's connection. */
    static final String PRINCIPAL = "principal";

    static Call of(NodeIdentity caller, int targetId, String operation, byte[] payload) {
        return new Call(caller.clusterId(), targetId, caller.nodeId(), operation, "", "", ByteBuffer.wrap(payload));
    }

    /** Copies a call out of a receive buffer. Throws a BufferUnderflowException if it is cut short. */
    static Call parse(ByteBuffer body) {
        return new Call(
                text(body),
                body.getInt(),
                body.getInt(),
                text(body),
                text(body),
                text(body),
                ByteBuffer.wrap(Utils.toArray(body)));
    }

    Call with(String newNonce, String newProof) {
        return new Call(clusterId, targetId, callerId, operation, newNonce, newProof, payload);
    }

    Call withPayload(byte[] next) {
        return new Call(clusterId, targetId, callerId, operation, nonce, proof, ByteBuffer.wrap(next));
    }

    /** Returns the bytes before the payload. */
    ByteBuffer head() {
        int textBytes = Stream.of(clusterId, operation, nonce, proof)
                .mapToInt(text -> Short.BYTES + Utils.utf8(text).length)
                .sum();
        ByteBuffer head = ByteBuffer.allocate(textBytes + 2 * Integer.BYTES);
        put(head, clusterId);
        head.putInt(targetId).putInt(callerId);
        put(head, operation);
        put(head, nonce);
        put(head, proof);
        return head.flip();
    }

    @Override
    public ByteBuffer payload() {
        return payload.duplicate();
    }

    private static void put(ByteBuffer head, String text) {
        byte[] bytes = Utils.utf8(text);
        if (bytes.length > Short.MAX_VALUE) {
            throw new IllegalArgumentException("text in a call is too long: sizeBytes=" + bytes.length);
        }
        head.putShort((short) bytes.length).put(bytes);
    }

    private static String text(ByteBuffer body) {
        byte[] bytes = new byte[Short.toUnsignedInt(body.getShort())];
        body.get(bytes);
        return Utils.utf8(bytes);
    }
}
