package io.gregor.shared.pem;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One block of a PEM text (RFC 7468). Its lines may be joined by any white space, by a written {@code \n} or by
 * nothing. Immutable.
 *
 * @param number its position in the text, from 1
 * @param body the text between the BEGIN line and the END line
 */
record PemBlock(int number, String label, String body) {
    /** The largest text. The authorities of a whole operating system take less than a tenth of it. */
    static final int MAX_BYTES = 4 << 20;

    static final String TOO_LARGE =
            "it is larger than limitBytes=" + MAX_BYTES + "; keep only the blocks that are needed";

    private static final Pattern BOUNDARY = Pattern.compile("(?<=-)(BEGIN|END)\\s*([A-Z0-9 ]{1,40})-+");
    private static final Pattern HEADER_LINE = Pattern.compile("(?m)^[ \\f\\x0B]*+[\\w-]++:.*+\\R");
    private static final Pattern FILLING = Pattern.compile("[\\s\\\\]++|(?<!-)-++$");
    private static final Pattern COMMENTED_END = Pattern.compile("#\\s*+-++$");
    private static final int LINE_LENGTH = 64;

    /** Finds the blocks of a text, apart from those that are commented out. */
    static List<PemBlock> all(String written) throws PemException {
        if (written.length() > MAX_BYTES) {
            throw new PemException(TOO_LARGE);
        }
        if (written.isBlank()) {
            throw new PemException("it is empty; put the PEM blocks into it");
        }
        String text = written.replaceAll("\\\\[rn]", "\n").replaceAll("\\h+", " ");
        List<PemBlock> blocks = new ArrayList<>();
        Matcher boundary = BOUNDARY.matcher(text);
        for (int number = 1; boundary.find(); number++) {
            String label = boundary.group(2).strip();
            int start = boundary.end();
            if (boundary.group(1).equals("END")) {
                throw new PemBlock(number, label, "").damaged("has no BEGIN line");
            }
            if (!boundary.find() || boundary.group(1).equals("BEGIN")) {
                throw new PemBlock(number, label, "").damaged("has no END line");
            }
            String body = text.substring(start, boundary.start());
            if (!COMMENTED_END.matcher(body).find()) {
                blocks.add(new PemBlock(number, label, body));
            }
        }
        if (blocks.isEmpty()) {
            throw new PemException("it has no -----BEGIN line; PEM is text, so convert DER with openssl x509 or"
                    + " openssl pkey, or set the type to PKCS12 or JKS for such a store");
        }
        return blocks;
    }

    /** Writes a block in the strict form. */
    static String write(String label, byte[] content) {
        String lines = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    /** The distinct labels of blocks, for messages. */
    static String labels(List<PemBlock> blocks) {
        return blocks.stream().map(PemBlock::label).distinct().collect(Collectors.joining(" and "));
    }

    byte[] content() throws PemException {
        String lines = HEADER_LINE.matcher(body).replaceAll("");
        try {
            return Base64.getDecoder().decode(FILLING.matcher(lines).replaceAll(""));
        } catch (IllegalArgumentException notBase64) {
            throw damaged("is not valid Base64");
        }
    }

    /** Returns a value of this block, unless it has too many levels. */
    Der shallow(Der value) throws PemException {
        if (value.isNestedTooDeeply()) {
            throw damaged("is nested deeper than limitLevels=" + Der.MAX_DEPTH);
        }
        return value;
    }

    PemException damaged(String how) {
        return new PemException(this + " " + how + "; copy it again, whole and unchanged");
    }

    /** Leaves out the body, which may be a private key. */
    @Override
    public String toString() {
        return "block " + number + " (" + label + ")";
    }
}
