package io.gregor.shared.pem;

/** Why a PEM text cannot be used, and the way out. The message never quotes the text's content. Immutable. */
final class PemException extends Exception {
    private static final long serialVersionUID = 1L;

    PemException(String message) {
        super(message);
    }
}
