package io.gregor.node.internal.change;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.shared.disk.SmallFiles;
import io.gregor.shared.secrets.JournalSecrets;
import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shared.secrets.SecretValues;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the secrets out of the journal's lines. An undo needs the values of plugins' keys, so an applied change keeps
 * them encrypted. The key is in a file that only the node's user can read, made with the first such change. Passwords
 * are not kept at all, but references to them are. Owned by the reconfiguration thread.
 */
final class JournalSeal {
    static final String FILE = "changes.key";

    private static final Logger LOGGER = LoggerFactory.getLogger(JournalSeal.class);
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final Path file;
    private byte @Nullable [] key;

    JournalSeal(Path home) {
        file = home.resolve(FILE);
    }

    /** Returns the line with all secrets hidden. A line that has none stays as it is. */
    JournalLine close(JournalLine line) {
        JournalEntry entry = line.entry();
        JournalEntry hidden = JournalSecrets.hiddenIn(entry);
        JournalEntry kept =
                entry.with(withoutPasswords(entry.before()), withoutPasswords(entry.after()), hidden.result());
        boolean isNeeded = entry.isOfSettings() && line.isApplied() && !kept.equals(hidden);
        return new JournalLine(
                hidden,
                line.undoes(),
                isNeeded ? encrypt(new JournalLine(kept, line.undoes()).json()) : line.sealed(),
                line.ownLists());
    }

    /** Returns the entry with the values that were kept. They stay hidden if the key is lost. */
    JournalEntry open(JournalLine line) {
        if (line.sealed().isEmpty()) {
            return line.entry();
        }
        try {
            byte[] sealed = Base64.getDecoder().decode(line.sealed());
            byte[] json = cipher(Cipher.DECRYPT_MODE, sealed).doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES);
            return JournalLine.parse(new String(json, StandardCharsets.UTF_8)).entry();
        } catch (GeneralSecurityException | IOException | IllegalArgumentException unreadable) {
            LOGGER.warn(
                    "the values of a change do not open with the journal's key: change={} file={}",
                    line.entry().number(),
                    file);
            return line.entry();
        }
    }

    private static Map<String, String> withoutPasswords(Map<String, String> values) {
        Map<String, String> kept = new TreeMap<>(values);
        kept.replaceAll((name, value) -> SecretValues.hasPasswordInClear(name, value) ? SecretKeys.HIDDEN : value);
        return kept;
    }

    /** The nonce, then the encrypted text. */
    private String encrypt(String json) {
        byte[] nonce = random(NONCE_BYTES);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(json.getBytes(StandardCharsets.UTF_8));
            byte[] sealed = new byte[NONCE_BYTES + encrypted.length];
            System.arraycopy(nonce, 0, sealed, 0, NONCE_BYTES);
            System.arraycopy(encrypted, 0, sealed, NONCE_BYTES, encrypted.length);
            return Base64.getEncoder().encodeToString(sealed);
        } catch (GeneralSecurityException noCipher) {
            LOGGER.warn("the values of a change cannot be kept for an undo: reason={}", noCipher.toString());
            return "";
        }
    }

    private Cipher cipher(int mode, byte[] beginsWithNonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode, new SecretKeySpec(key(), "AES"), new GCMParameterSpec(TAG_BITS, beginsWithNonce, 0, NONCE_BYTES));
        return cipher;
    }

    private byte[] key() {
        if (key == null) {
            key = readOrMakeKey();
        }
        return key;
    }

    /** A file that cannot be read is not replaced, because it may open the earlier changes again. */
    private byte[] readOrMakeKey() {
        byte[] made = random(KEY_BYTES);
        try {
            if (Files.exists(file) && Files.size(file) == KEY_BYTES) {
                return Files.readAllBytes(file);
            }
            SmallFiles.replacePrivate(file, made);
        } catch (IOException fault) {
            LOGGER.warn(
                    "changes of plugins' keys can be undone only until the node stops: file={} reason={}",
                    file,
                    fault.toString());
        }
        return made;
    }

    private static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }
}
